import type { FormatParser } from './format.ts';
import { parseLiteral } from './literal.ts';
import { parseNumbered } from './numbered.ts';
import { parsePlainLines, parseRawOutput } from './raw.ts';
import { parseResp } from './resp.ts';
import { parseExpectedScalar, parseMarkedScalar } from './scalar.ts';
import { parseScoreExport } from './score-export.ts';
import { parseFieldTable, parseTable } from './table.ts';

/** The first parser that accepts the text wins, so stricter formats come first. */
const FORMATS: readonly FormatParser[] = [
  parseMarkedScalar,
  parseExpectedScalar,
  parseResp,
  parseScoreExport,
  // A raw member can look like any of the formats below.
  parseRawOutput,
  parseNumbered,
  // Otherwise the row `data {}` would be read as an object of type `data`.
  parseFieldTable,
  parseLiteral,
  parseTable,
  parsePlainLines,
];

export const parseReply: FormatParser = (lines, at, end, command) => {
  for (const parse of FORMATS) {
    const reading = parse(lines, at, end, command);
    if (reading) return reading;
  }
  return undefined;
};
