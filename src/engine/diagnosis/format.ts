/** Formats times, sizes and names for sentences and listings. */
import { formatDuration, MINUTE, SECOND } from '#lib/time.ts';
import { list, quantity } from '#lib/words.ts';
import { quote, toPlainText, toText } from '#engine/redis/index.ts';
import { parseJson } from './facts/model/job-fields.ts';
import type { Wait } from './facts/types.ts';

const MAX_NAME_LENGTH = 120;
const MAX_LISTED = 3;

/** Formats a duration in ms. */
export function duration(ms: number): string {
  return formatDuration(Math.max(0, Math.round(ms)), 'coarse');
}

/** Formats an offset from now in ms: `in 3 h 20 min`, `5 s ago`. */
export function fromNow(ms: number): string {
  if (!Number.isFinite(ms)) return ms > 0 ? 'never' : 'infinitely long ago';
  return ms > 0 ? `in ${formatDuration(ms, 'coarse')}` : `${formatDuration(Math.abs(ms), 'coarse')} ago`;
}

/** Formats Unix ms as ISO 8601, or returns undefined if it is out of range. */
export function formatUtc(ms: number): string | undefined {
  const date = new Date(ms);
  return Number.isNaN(date.getTime()) ? undefined : date.toISOString();
}

/** Formats Unix ms in the reader’s time zone: `2024-01-30 22:01:00.000 +01:00`. */
export function formatLocalTime(ms: number): string | undefined {
  const minutes = -new Date(ms).getTimezoneOffset();
  const shifted = formatUtc(ms + minutes * MINUTE)
    ?.replace('T', ' ')
    .replace('Z', '');
  const hoursAndMinutes = formatUtc(Math.abs(minutes) * MINUTE)?.slice(11, 16);
  return shifted && `${shifted} ${minutes < 0 ? '−' : '+'}${hoursAndMinutes}`;
}

/** `2024-01-30T21:01:00.000Z (5 min ago)`. Both times are in Unix ms. */
export function formatMoment(time: number, now: number): string {
  const date = formatUtc(time);
  return date ? `${date} (${fromNow(time - now)})` : 'an invalid date';
}

/** `is due at …` or `was due at …`. */
export const formatDue = (time: number, now: number): string =>
  `${time > now ? 'is' : 'was'} due at ${formatMoment(time, now)}`;

/** Like {@link formatMoment}, for something that has happened, possibly after the paste’s clock was read. */
export const formatPast = (time: number, now: number): string =>
  (time >= now && formatUtc(time)) || formatMoment(time, now);

/** Uses powers of 1,024, as INFO does. */
export function formatBytes(bytes: number): string {
  const [unit, size] = bytes >= 2 ** 30 ? ['GB', 2 ** 30] : bytes >= 2 ** 20 ? ['MB', 2 ** 20] : ['kB', 2 ** 10];
  return `${Number((bytes / size).toFixed(1))} ${unit}`;
}

export const formatCount = (count: number): string => count.toLocaleString('en-GB');

/** Decodes a byte string, quoting it as redis-cli does if it is not printable text. */
export function memberName(bytes: string): string {
  return toPlainText(bytes) || quote(bytes);
}

type Payload = Readonly<Record<string, unknown>>;

/** A display name for a member. A JSON payload is named by its class and id. */
export function jobName(member: string): string {
  const job = parsePayload(member);
  if (!job) return memberName(member);
  const headers = job['headers'] as Payload | undefined;
  const [argument] = Array.isArray(job['args']) ? (job['args'] as (Payload | null)[]) : [];
  // Rails wraps every job in the same adapter class.
  const railsClass = job['wrapped'] ?? argument?.['job_class'];
  const kind = railsClass ?? job['class'] ?? job['jobtype'] ?? job['displayName'] ?? job['name'] ?? headers?.['task'];
  const id = job['jid'] ?? job['uuid'] ?? job['id'] ?? headers?.['id'];
  return [kind, id].filter((word) => typeof word === 'string').join(' ') || memberName(member);
}

function parsePayload(member: string): Payload | undefined {
  return member.startsWith('{') ? (parseJson(toText(member)) as Payload | undefined) : undefined;
}

/** Marks the reader’s text as code in a sentence. It is shortened if long, and cannot end the code span or the line. */
export function asCode(text: string): string {
  const shown = text.length > MAX_NAME_LENGTH ? `${text.slice(0, MAX_NAME_LENGTH)}…` : text;
  const escaped = shown.replace(/[`\p{Cc}]/gu, (char) => `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`);
  return `\`${escaped || '""'}\``;
}

export const keyCode = (name: string): string => asCode(memberName(name));
export const jobCode = (member: string): string => asCode(jobName(member));

/** Names the first few jobs, or other names with their own `format`, and counts the rest. */
export function listJobs(members: readonly string[], format = jobCode): string {
  const rest = members.length - MAX_LISTED;
  return list([
    ...members.slice(0, MAX_LISTED).map((member) => format(member)),
    ...(rest > 0 ? [quantity(rest, 'other')] : []),
  ]);
}

/** `1 job is`, `2 jobs are`, `No jobs are`, to start a sentence. */
export function jobsAre(count: number): string {
  return count === 0 ? 'No jobs are' : `${quantity(count, 'job')} ${count === 1 ? 'is' : 'are'}`;
}

/** Lists the first few distinct ids as code. */
export function names(jobs: readonly { readonly id: string }[]): string {
  return listJobs([...new Set(jobs.map(({ id }) => id))]);
}

/** Like {@link names}, for a sample of jobs whose size means nothing. */
export function examples(jobs: readonly { readonly id: string }[]): string {
  return listJobs([...new Set(jobs.map(({ id }) => id))].slice(0, MAX_LISTED));
}

/** Whether a wait is known to within a second. */
export const isExactWait = ({ least, most }: Wait): boolean => most - least < SECOND;

/** `12 s`, or for a wait that isn’t known, `at least 12 s (and up to 2 min)` with whichever bounds say anything. */
export function formatWait(wait: Wait): string {
  const { least, most } = wait;
  if (isExactWait(wait)) return duration(least);
  if (most === Infinity) return `at least ${duration(least)}`;
  return least < SECOND ? `up to ${duration(most)}` : `at least ${duration(least)} (and up to ${duration(most)})`;
}
