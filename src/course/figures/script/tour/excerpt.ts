import type { SourceLine } from '../source-lines.ts';

export interface ExcerptLine extends SourceLine {
  /** The text, dedented and wrapped. */
  readonly rows: readonly string[];
}

/** As many whole lines around `current`, from the same file, as fit in a box measured in characters. */
export function excerpt(
  lines: readonly SourceLine[],
  current: number,
  columns: number,
  maxRows: number,
): readonly ExcerptLine[] {
  const file = lines[current - 1]!.place?.file;
  const fits = (from: number, to: number): boolean =>
    lines[from]?.place?.file === file &&
    lines[to - 1]?.place?.file === file &&
    // Stop short of the file's header comment.
    !lines[from]!.text.trimStart().startsWith(']]') &&
    layOut(lines.slice(from, to), columns).flatMap(({ rows }) => rows).length <= maxRows;
  let [start, end] = [current - 1, current];
  for (let round = 0; round < maxRows; round += 1) {
    if (fits(start, end + 1)) end += 1;
    // A wrapped line before the current one, often a function's signature, would draw the eye away from it.
    if (fits(start - 1, end) && layOut(lines.slice(start - 1, end), columns)[0]!.rows.length === 1) start -= 1;
  }
  return layOut(lines.slice(start, end), columns);
}

function layOut(lines: readonly SourceLine[], columns: number): readonly ExcerptLine[] {
  const indents = lines.map(({ text }) => text.search(/\S|$/));
  return lines.map((line, index) => {
    const indent = Math.min(indents[index]! - Math.min(...indents), Math.floor(columns / 8));
    return { ...line, rows: wrap(line.text.trim(), ' '.repeat(indent), columns) };
  });
}

/** Breaks after a space or an opening bracket, with a hanging indent. */
function wrap(text: string, indent: string, columns: number): string[] {
  const rows = [indent];
  for (const word of text.match(new RegExp(`[^ (]{0,${columns - indent.length - 3}}[ (]?`, 'g'))!) {
    if ((rows.at(-1) + word).trimEnd().length > columns) rows.push(`${indent}  `);
    rows[rows.length - 1] += word;
  }
  return rows.map((row) => row.trimEnd());
}
