import type { SourceLine } from '../source-lines.ts';

/** The lines of the statement that starts on a line. It continues until its brackets are closed. */
export function statementLines(lines: readonly SourceLine[], number: number): readonly SourceLine[] {
  let depth = 0;
  const rest = lines.slice(number - 1);
  const last = rest.findIndex(({ text }) => (depth += text.split('(').length - text.split(')').length) <= 0);
  return last === -1 ? rest : rest.slice(0, last + 1);
}

/** The statement that starts on a line, joined into one line of text. */
export const statementAt = (lines: readonly SourceLine[], number: number): string =>
  statementLines(lines, number)
    .map(({ text }) => text.trim())
    .join(' ');
