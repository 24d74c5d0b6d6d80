import type { SourceLine } from '../source-lines.ts';

/** The statement that starts on a line, joined into one line of text if its brackets continue on the next. */
export function statementAt(lines: readonly SourceLine[], number: number): string {
  let statement = '';
  for (const { text } of lines.slice(number - 1)) {
    statement = `${statement} ${text.trim()}`;
    if (statement.split('(').length <= statement.split(')').length) break;
  }
  return statement.trim();
}
