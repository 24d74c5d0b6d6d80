/** Edits a formula with the keys that a phone shows under it. */

export const USUAL_KEYS = ['+', '−', '×', '1', '2', '0', '000'];
export const DELETE = 'Delete';
export const CLEAR = 'Clear';

/** Applies a key to the selection from `start` to `end`. Returns the text on each side of the caret. */
export function pressKey(
  text: string,
  start: number,
  end: number,
  key: string,
): readonly [before: string, after: string] {
  const [before, after] = [text.slice(0, start), text.slice(end)];
  if (key === CLEAR) return ['', ''];
  if (key === DELETE)
    return [
      start < end
        ? before
        : before.replace(/ *(?:\b[a-z]+|[^ ]) *$/iu, (removed) => (/^ +\w/.test(removed) ? ' ' : '')),
      after,
    ];
  if (/^[+−×]$/.test(key)) return [`${before.trimEnd()} ${key} `.trimStart(), after.trimStart()];
  if (!/^\w/.test(key)) return [before + (key === ',' ? ', ' : key), after];
  // As on a calculator, the first key replaces a lone zero.
  if (text === '0') return [key, ''];
  if (!/^\d/.test(key)) return [before + (/[\w)]$/.test(before) ? ' + ' : '') + key, after];
  if (!/\b[a-z]+$/i.test(before)) return [before + key, after];
  // A digit can't follow a variable. Zeros enlarge the last plain number, and anything else starts a multiplier.
  const enlarged = before.replace(/(?<=(?<![\w.]|\*\* ?)\d+)(?=\D*$)/, key);
  return [Number(key) === 0 && enlarged !== before ? enlarged : `${before} × ${key}`, after];
}
