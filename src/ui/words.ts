/** `1 job`, `2 jobs`, `no jobs`. */
export function count(number: number, noun: string): string {
  return `${number === 0 ? 'no' : number} ${noun}${number === 1 ? '' : 's'}`;
}

/** `a`, `a and b`, `a, b and c`. */
export function list(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}

/** `1st`, `2nd`, `3rd`, `4th`. @param place counted from 1 */
export function ordinal(place: number): string {
  const isTeen = Math.floor(place / 10) % 10 === 1;
  return `${place}${(!isTeen && ['st', 'nd', 'rd'][(place % 10) - 1]) || 'th'}`;
}

/** A Unix time in ms as hh:mm:ss in UTC, with milliseconds where there are some. */
export function clockTime(ms: number): string {
  return new Date(ms).toISOString().slice(11, ms % 1000 === 0 ? 19 : 23);
}

/** A Unix time in ms as date and time in UTC: `2024-01-30 21:01:00.000 UTC`. */
export function timeInFull(ms: number): string {
  return new Date(ms).toISOString().replace('T', ' ').replace('Z', ' UTC');
}

/** A span of time as a reader says it: `45 s`, `2 min 30 s`. @param ms a span of at most a day */
export function duration(ms: number): string {
  if (ms < 1000) return `${ms} ms`;
  const seconds = ms / 1000;
  if (seconds < 60) return `${seconds} s`;
  const rest = (ms % 60_000) / 1000;
  return rest === 0 ? `${seconds / 60} min` : `${Math.floor(seconds / 60)} min ${rest} s`;
}

/** When a job is due, as seen from now: `due in 45 s`, `due now`, `due 45 s ago`. @param ms until then, at most a day */
export function dueIn(ms: number): string {
  if (ms === 0) return 'due now';
  return ms > 0 ? `due in ${duration(ms)}` : `due ${duration(-ms)} ago`;
}

const UNITS = [
  ['ms', 1],
  ['s', 1000],
  ['min', 60_000],
  ['h', 3_600_000],
  ['day', 86_400_000],
  ['year', 365.25 * 86_400_000],
] as const;

/** A span of time of any length in one unit, to three digits: `4 s`, `17.1 min`, `6.07 days`. @param ms from 1 on */
export function roughly(ms: number): string {
  const [unit, size] = UNITS.findLast(([, least]) => ms >= least)!;
  const number = Number((ms / size).toPrecision(3));
  return `${number} ${unit}${size < 86_400_000 || number === 1 ? '' : 's'}`;
}

/** Marks a job or key name as code in a sentence. */
export function code(name: string): string {
  return `\`${name}\``;
}
