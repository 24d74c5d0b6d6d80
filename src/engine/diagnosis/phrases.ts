import { list, quantity } from '#lib/words.ts';
import { jobName } from './facts/model/job-name.ts';
import { asCode, fromNow, memberName, utc } from './format.ts';

const MAX_NAMED_JOBS = 3;

export const keyCode = (name: string): string => asCode(memberName(name));
export const jobCode = (member: string): string => asCode(jobName(member));
export const formatCount = (count: number): string => count.toLocaleString('en-GB');

/** Names the first few jobs, or other names with their own `format`, and counts the rest. */
export function listJobs(members: readonly string[], format = jobCode): string {
  const rest = members.length - MAX_NAMED_JOBS;
  return list([
    ...members.slice(0, MAX_NAMED_JOBS).map((member) => format(member)),
    ...(rest > 0 ? [quantity(rest, 'other')] : []),
  ]);
}

/** `2024-01-30T21:01:00.000Z (5 min ago)`. Both times are in Unix ms. */
export function formatMoment(time: number, now: number): string {
  const date = utc(time);
  return date ? `${date} (${fromNow(time - now)})` : 'an invalid date';
}

/** `is due at …` or `was due at …`. */
export const formatDue = (time: number, now: number): string =>
  `${time > now ? 'is' : 'was'} due at ${formatMoment(time, now)}`;

/** Like {@link formatMoment}, for something that has happened, possibly after the paste’s clock was read. */
export const formatPast = (time: number, now: number): string => (time >= now && utc(time)) || formatMoment(time, now);

/** Uses powers of 1,024, as INFO does. */
export function formatBytes(bytes: number): string {
  const [unit, size] = bytes >= 2 ** 30 ? ['GB', 2 ** 30] : bytes >= 2 ** 20 ? ['MB', 2 ** 20] : ['kB', 2 ** 10];
  return `${Number((bytes / size).toFixed(1))} ${unit}`;
}
