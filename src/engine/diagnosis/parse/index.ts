import { findClock, parseLogTime } from './clock.ts';
import { splitSections } from './commands/sections.ts';
import { findConnection } from './connection.ts';
import { linesOf } from './lines.ts';
import type { Paste } from './paste.ts';
import { SectionParser } from './section-parser.ts';
import { unfoldLines } from './unfold.ts';

export type { Content, Paste, PastedReply, Problem } from './paste.ts';

/**
 * Finds commands and replies in text from a terminal, log, chat, spreadsheet or program. Unreadable input
 * is reported in `problems`.
 */
export function readPaste(text: string): Paste {
  const { pasted, lines: stripped } = linesOf(text);
  const { lines, pastedAt } = unfoldLines(stripped);
  const parser = new SectionParser(lines);
  for (const section of splitSections(lines)) parser.parse(section);
  const { replies } = parser;
  const problems = parser.problems.list({ includeProse: replies.length === 0 });
  const last = pastedAt(parser.lastLine);
  const [whole = '', rest = ''] = [pasted[last], stripped[last]];
  return {
    replies,
    problems: problems.map(({ line, message }) => ({ line: pastedAt(line) + 1, message })),
    time: findClock(lines) ?? parseLogTime(whole.slice(0, whole.length - rest.length)),
    connection: findConnection(lines),
  };
}
