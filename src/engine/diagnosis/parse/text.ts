import { parseDouble, toBytes } from '#engine/redis/index.ts';
import { readDigits } from '#lib/read-number.ts';

/** Redis never prints a longer number. */
const MAX_NUMBER_LENGTH = 400;
/** An ISO 8601 time, which is read as Unix ms. */
const DATE = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/** Reads a score as Redis prints it, or as a spreadsheet does: `6,990,432,092,160,003`, `1706648460,25`. */
export function numberIn(text: string): number | undefined {
  const first = text.charCodeAt(0);
  // A number starts with a digit, a sign, a point or the i of `inf`.
  if (text.length > MAX_NUMBER_LENGTH || !((first >= 43 && first <= 57) || first === 73 || first === 105))
    return undefined;
  const plain = parseDouble(text);
  if (plain !== undefined) return plain;
  if (DATE.test(text)) return parseTime(text);
  // A comma at either end separates the number from something else, as does one before decimals that a double can't hold.
  const amount = /^[+-]?(?!\d{16,},0*[1-9])\d.*\d$/.test(text) ? readDigits(text, 'thousands') : undefined;
  return amount && 'value' in amount && Number.isFinite(amount.value) ? amount.value : undefined;
}

/** Returns Unix ms, or undefined for an invalid date. */
export function parseTime(text: string): number | undefined {
  const time = Date.parse(text);
  return Number.isNaN(time) ? undefined : time;
}

const SIMPLE_ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07', f: '\f' };
const ESCAPE = /\\x([0-9a-fA-F]{2})|((?:\\u[0-9a-fA-F]{4})+)|\\([^])/g;

/** Converts text to bytes, resolving redis-cli's byte escapes (`\xff`) and JSON's character escapes (`\u00ff`). */
export const unescaped = (text: string): string => unescapedBytes(toBytes(text));

/** Like {@link unescaped}, for a byte string. */
export function unescapedBytes(bytes: string): string {
  if (!bytes.includes('\\')) return bytes;
  return bytes.replaceAll(ESCAPE, (_, byte?: string, characters?: string, simple = '') => {
    if (byte !== undefined) return String.fromCharCode(Number.parseInt(byte, 16));
    if (characters === undefined) return SIMPLE_ESCAPES[simple] ?? simple;
    const codes = characters.slice(2).split('\\u');
    return toBytes(String.fromCharCode(...codes.map((code) => Number.parseInt(code, 16))));
  });
}

const AFTER_QUOTE = /[\s,;:|)\]}=>+]/;

/** Returns the index of the quote that closes the one at `start`, or -1. Skips escaped, doubled and mid-word quotes. */
export function closingQuote(text: string, start: number): number {
  const quote = text[start]!;
  for (let at = start + 1; at < text.length; at += 1) {
    const char = text[at]!;
    if (char === '\\') at += 1;
    else if (char === quote) {
      const next = text[at + 1];
      if (next === undefined || AFTER_QUOTE.test(next)) return at;
      if (next === quote) at += 1;
    }
  }
  return -1;
}

/** Whether the text is a quoted number that was cut off, so its value is unknown. */
export const isCutNumber = (text: string): boolean => /^["']-?\d+$/.test(text);

/** Returns the bytes between the quotes at `start` and `end`. */
export function quotedBytes(text: string, start: number, end: number): string {
  const inner = text.slice(start + 1, end);
  const quote = text[start]!;
  return unescaped(inner.includes(quote + quote) ? inner.replaceAll(quote + quote, quote) : inner);
}

/** Quotes at most `max` characters of the text for a message. */
export function excerpt(text: string, max = 60): string {
  const trimmed = text.slice(0, 1000).trim();
  return trimmed.length > max ? `“${trimmed.slice(0, max - 1)}…”` : `“${trimmed}”`;
}
