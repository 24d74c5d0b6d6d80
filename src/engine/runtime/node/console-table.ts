import { inspect } from 'node-inspect-extracted';

const WIDE = /[\p{Emoji_Presentation}\p{sc=Han}\p{sc=Hangul}\u3000-\u30FF\uFF01-\uFF60]/gu;

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
const widthOf = (text: string): number =>
  Array.from(text.replaceAll(/[\p{Mn}\p{Cf}]/gu, '').replaceAll(WIDE, '  ')).length;

function formatCell(value: unknown): string {
  const isLarge = isObject(value) && !Array.isArray(value) && Object.keys(value).length > 2;
  return inspect(value, { depth: isLarge ? -1 : 0, maxArrayLength: 3, breakLength: Infinity });
}

/** The headings, then the cells of each row. */
function toRows(data: object, columns?: readonly string[]): string[][] {
  if (data instanceof Map)
    return [['(iteration index)', 'Key', 'Values'], ...Array.from(data, (entry, i) => [i, ...entry].map(formatCell))];
  if (data instanceof Set)
    return [['(iteration index)', 'Values'], ...Array.from(data, (value, i) => [i, value].map(formatCell))];
  const items: unknown[] = Object.values(data);
  const keys = columns ?? Object.keys(Object.assign({}, ...items.filter(isObject)));
  const hasValues = !columns && !items.every(isObject);
  return [
    ['(index)', ...keys, ...(hasValues ? ['Values'] : [])],
    ...Object.entries(data).map(([index, item]) => [
      index,
      ...keys.map((key) => (isObject(item) && Object.hasOwn(item, key) ? formatCell(item[key]) : '')),
      ...(hasValues ? [isObject(item) ? '' : formatCell(item)] : []),
    ]),
  ];
}

/** The text that `console.table` prints. */
export function formatTable(data: object, columns?: readonly string[]): string {
  const rows = toRows(data, columns);
  const widths = rows[0]!.map((_, i) => rows.reduce((widest, row) => Math.max(widest, widthOf(row[i]!)), 0));
  const rule = (joint: string): string => widths.map((width) => '─'.repeat(width + 2)).join(joint);
  const [head, ...body] = rows.map(
    (row) => `│ ${row.map((cell, i) => cell + ' '.repeat(widths[i]! - widthOf(cell))).join(' │ ')} │`,
  );
  return [`┌${rule('┬')}┐`, head, `├${rule('┼')}┤`, ...body, `└${rule('┴')}┘`].join('\n');
}
