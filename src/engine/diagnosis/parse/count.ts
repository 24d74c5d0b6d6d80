/** Finds and reads job counts that were written for people, such as `12,400`, `12 400` and `12.4k`. */
import { readInteger } from '#lib/read-number.ts';

const SCALE = '[kKmMB]|bn|mil|[mM]io|lakhs?|crores?|thousand|[mb]illion';
const MORE = String.raw`[\w+]|[.,'’-]\d|(?<!\d{4}) (?:\d\d ){0,9}\d{3}(?=[kKM]?\b)| (?:${SCALE})(?![\w:=-])`;
/**
 * The pattern of a count. It takes everything that could belong to the number, readable or not, and can't give any of
 * it back, so that a count is never shortened.
 */
export const COUNT = String.raw`[~≈<>≤≥$£€.+-]?\d(?:${MORE}){0,99}(?!${MORE})`;

const WHOLE = new RegExp(`^${COUNT}(?: jobs?)?$`);
const BEFORE_REMARK = new RegExp(String.raw`^${COUNT}(?: jobs?)?(?=\s+(?:[#(!←⟵⇐⬅]|//|<+[-–—=]|[-–—]+ ))`);

export const hasRemark = (text: string): boolean => BEFORE_REMARK.test(text);

/** Drops a remark that follows a count, as in `640  <-- this one`. Any other text is unchanged. */
export const withoutRemark = (text: string): string => BEFORE_REMARK.exec(text)?.[0] ?? text;

/** Whether the text is meant as a count, even if it can't be read. */
export const isCount = (text: string): boolean => WHOLE.test(text);

/** Returns a count as plain digits, or undefined if it isn't a whole number from 0. */
export function readCount(text: string): string | undefined {
  const count = isCount(text) ? readInteger(text.replace(/ jobs?$/, '')) : undefined;
  return count !== undefined && count >= 0 ? String(count) : undefined;
}
