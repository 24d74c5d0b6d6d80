import { sort } from 'd3-array';
import { formatDuration } from '#lib/time.ts';
import { ATTEMPTS, attemptTimes, lastAttempt, NAMES, type BackoffName } from './attempts.ts';

/** How many attempts the job has made under each backoff. */
export type Made = Readonly<Record<BackoffName, number>>;

interface RaceEvent {
  /** In ms after the first attempt. */
  readonly time: number;
  readonly made: Made;
  readonly sentence: string;
  /** How long to show it, in ms. */
  readonly ms: number;
}

/** Playback is slower than real time, so that each sentence can be read. */
const SLOWDOWN = 1.8;

export function madeBy(time: number, outage: number): Made {
  const made = (name: BackoffName): number => attemptTimes(name, outage).filter((at) => at <= time).length;
  return { none: made('none'), fixed: made('fixed'), exponential: made('exponential') };
}

/** When the last of the three backoffs finishes, in ms after the first attempt. */
export const endOfRace = (outage: number): number => Math.max(...NAMES.map((name) => lastAttempt(name, outage)));

/** Everything that happens under the three backoffs before the last attempt of all. */
export function raceEvents(outage: number): RaceEvent[] {
  const end = endOfRace(outage);
  const times = sort(new Set([outage, ...NAMES.flatMap((name) => attemptTimes(name, outage))]));
  const first = { time: 0, made: { none: 1, fixed: 1, exponential: 1 } };
  return [
    { ...first, sentence: 'The mail server is down, so the first attempt fails.', ms: 1400 },
    { time: 0, made: { ...first.made, none: 2 }, sentence: describe(0, outage), ms: 400 },
    ...times
      .filter((time) => time < end)
      .map((time, index) => ({
        time,
        made: madeBy(time, outage),
        sentence: describe(time, outage),
        ms: SLOWDOWN * (times[index + 1]! - time),
      })),
  ];
}

function describe(time: number, outage: number): string {
  if (time === 0) return 'With no backoff, the job retries immediately and fails again.';
  const { fixed } = madeBy(time, outage);
  if (!attemptTimes('fixed', outage).includes(time)) return 'The mail server is back.';
  if (fixed < ATTEMPTS)
    return `After ${formatDuration(time)}, both backoffs fail again. The exponential one doubles its wait.`;
  return time < outage
    ? 'The fixed backoff uses its last attempt while the server is still down.'
    : 'The server is back, so the fixed backoff’s last attempt succeeds.';
}
