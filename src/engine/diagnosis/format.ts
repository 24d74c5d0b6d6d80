import { formatDuration, MINUTE } from '#lib/time.ts';
import { quote, toPlainText } from '#engine/redis/index.ts';

/** Formats an offset from now in ms: `in 3 h 20 min`, `5 s ago`. */
export function fromNow(ms: number): string {
  if (!Number.isFinite(ms)) return ms > 0 ? 'never' : 'infinitely long ago';
  return ms > 0 ? `in ${formatDuration(ms, 'coarse')}` : `${formatDuration(Math.abs(ms), 'coarse')} ago`;
}

/** Formats Unix ms as ISO 8601, or returns undefined if it is out of range. */
export function utc(ms: number): string | undefined {
  const date = new Date(ms);
  return Number.isNaN(date.getTime()) ? undefined : date.toISOString();
}

/** Formats Unix ms in the reader’s time zone: `2024-01-30 22:01:00.000 +01:00`. */
export function local(ms: number): string | undefined {
  const minutes = -new Date(ms).getTimezoneOffset();
  const shifted = utc(ms + minutes * MINUTE)
    ?.replace('T', ' ')
    .replace('Z', '');
  const hoursAndMinutes = utc(Math.abs(minutes) * MINUTE)?.slice(11, 16);
  return shifted && `${shifted} ${minutes < 0 ? '−' : '+'}${hoursAndMinutes}`;
}

/** Formats one field of a score. An infinite score has no fields. */
export function part(number: number): string {
  return Number.isFinite(number) ? String(number) : 'none';
}

/** Decodes a byte string, quoting it as redis-cli does if it is not printable text. */
export function memberName(bytes: string): string {
  return toPlainText(bytes) || quote(bytes);
}

const MAX_NAME_LENGTH = 120;

/** Marks the reader’s text as code in a sentence. It is shortened if long, and cannot end the code span or the line. */
export function asCode(text: string): string {
  const shown = text.length > MAX_NAME_LENGTH ? `${text.slice(0, MAX_NAME_LENGTH)}…` : text;
  const escaped = shown.replace(/[`\p{Cc}]/gu, (char) => `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`);
  return `\`${escaped || '""'}\``;
}
