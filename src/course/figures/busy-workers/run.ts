/** Five minutes of one queue. All times are in seconds. */
import { addPrioritized, MAIL } from '#engine/queue/index.ts';
import { scoredMembers, type Send } from '#engine/redis/index.ts';
import { greatest, mean, range, sort } from 'd3-array';

export const SPAN = 300;
export const JOBS = 55;
export const DURATION = 10;
const URGENT_EVERY = 4;

export interface Settings {
  readonly isRandom: boolean;
  readonly workers: number;
  readonly hasPriorities: boolean;
  readonly seed: number;
  /** Whether jobs go to the wait list while priorities are off, as in BullMQ. Released links keep them in the set. */
  readonly usesWaitList?: boolean | undefined;
}

export interface Arrival {
  readonly member: string;
  readonly added: number;
  readonly priority: 1 | 2;
}

export interface RunJob extends Arrival {
  /** Its score in the set, or its turn in the list. */
  readonly score: number;
  readonly started: number;
  /** The index of the worker that ran it. */
  readonly worker: number;
}

export interface Run extends Settings {
  /** In the order in which they started. */
  readonly jobs: readonly RunJob[];
}

/** A Park–Miller generator. Links store only the seed, so its sequence must never change. */
function createRandom(seed: number): () => number {
  const modulus = 2 ** 31 - 1;
  let state = (seed * 2_654_435_761) % modulus || 1;
  const next = (): number => (state = (state * 48_271) % modulus) / modulus;
  next();
  return next;
}

/** Lists the same number of jobs either way: evenly spaced, or each at a random time. */
export function listArrivals({ isRandom, hasPriorities, seed }: Settings): Arrival[] {
  const random = createRandom(seed);
  return sort(range(JOBS).map((index) => (isRandom ? random() * SPAN : (index * SPAN) / JOBS))).map((added, index) => ({
    member: `job-${index + 1}`,
    added,
    priority: hasPriorities && index % URGENT_EVERY === URGENT_EVERY - 1 ? 1 : 2,
  }));
}

export const isInList = ({ usesWaitList, hasPriorities }: Settings): boolean => Boolean(usesWaitList) && !hasPriorities;

export const clearQueue = (send: Send): unknown => send('DEL', MAIL.wait, MAIL.prioritized, MAIL.pc);

/**
 * Runs the queue on Redis, which must be empty. Each job is added as it arrives, and a free worker pops the head.
 * @param beforeCommand called with the time of each command before it is sent
 */
export function runQueue(send: Send, settings: Settings, beforeCommand?: (time: number) => void): Run {
  const arrivals = listArrivals(settings);
  const freeAt = range(settings.workers).map(() => 0);
  const jobs: RunJob[] = [];
  for (let added = 0; jobs.length < JOBS;) {
    const next = arrivals[added];
    const popAt = added > jobs.length ? Math.max(Math.min(...freeAt), arrivals[added - 1]!.added) : Infinity;
    beforeCommand?.(Math.min(popAt, next?.added ?? Infinity));
    if (next && next.added <= popAt) {
      if (isInList(settings)) send('LPUSH', MAIL.wait, next.member);
      else addPrioritized(send, MAIL, { id: next.member, tier: next.priority });
      added += 1;
    } else {
      const { member, score } = isInList(settings)
        ? { member: String(send('RPOP', MAIL.wait)), score: jobs.length }
        : scoredMembers(send('ZPOPMIN', MAIL.prioritized))[0]!;
      const worker = freeAt.findIndex((time) => time <= popAt);
      freeAt[worker] = popAt + DURATION;
      jobs.push({ ...arrivals.find((arrival) => arrival.member === member)!, score, started: popAt, worker });
    }
  }
  return { ...settings, jobs };
}

export const waitOf = ({ added, started }: RunJob): number => started - added;
export const meanWait = (jobs: readonly RunJob[]): number => mean(jobs, waitOf) ?? 0;
export const isUrgent = ({ priority }: RunJob): boolean => priority === 1;

/** The jobs that are waiting at a time, in the order in which they will run. */
export const lineAt = ({ jobs }: Run, time: number): RunJob[] =>
  sort(
    jobs.filter(({ added, started }) => added <= time && time < started),
    ({ score }) => score,
  );

export const runningAt = ({ jobs }: Run, time: number): RunJob[] =>
  jobs.filter(({ started }) => started <= time && time < started + DURATION);

/** The last time at which the line was at its longest. If nobody ever waits, it is a time in the middle of the run. */
export function findPeak(run: Run): number {
  const peak = greatest(
    sort(run.jobs, ({ added }) => -added),
    ({ added }) => lineAt(run, added).length,
  )!.added;
  return lineAt(run, peak).length > 0 ? peak : run.jobs[JOBS >> 1]!.added;
}

/** The periods in which at least one worker has nothing to do. */
export function listSpareTime(run: Run): (readonly [from: number, to: number])[] {
  const changes = sort([0, ...run.jobs.flatMap(({ started }) => [started, started + DURATION])]);
  return changes
    .map((from, index) => [from, Math.min(changes[index + 1] ?? SPAN, SPAN)] as const)
    .filter(([from, to]) => from < to && runningAt(run, from).length < run.workers);
}

export const formatWait = (seconds: number): string =>
  `${seconds.toFixed(seconds > 0 && seconds < 9.95 ? 1 : 0)}\u00A0s`;
