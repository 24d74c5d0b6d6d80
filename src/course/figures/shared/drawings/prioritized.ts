import { MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import type { ScoredMember } from '#engine/redis/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import type { JobState } from '#ui/drawing/cast/index.ts';
import type { ScoredJob } from '#ui/drawing/scenes/line/index.ts';

/** The one rule for faces in the line: a job gets unhappier with every newer job that goes ahead of it. */
export function stateAfter(overtakers: number): JobState {
  if (overtakers === 0) return 'waiting';
  return overtakers < 2 ? 'kept' : overtakers < 5 ? 'late' : 'starved';
}

/**
 * Returns a function that counts the jobs that were added after a job, and have run or will run before it.
 * @param runOrder the taken jobs, and then the waiting ones
 * @param newcomers the jobs that count, oldest first. Any other job is older than all of them.
 */
export function countOvertakers(runOrder: readonly string[], newcomers: readonly string[]): (job: string) => number {
  const ages = new Map(newcomers.map((job, index) => [job, index]));
  const ageOf = (job: string): number => ages.get(job) ?? -1;
  return (job) => runOrder.slice(0, runOrder.indexOf(job)).filter((other) => ageOf(other) > ageOf(job)).length;
}

/** Reads a job's priority and arrival number from its score. */
export function unpackJob({ member, score }: ScoredMember): ScoredJob {
  const { tier, arrival } = unpackPrioritized(score);
  return { member, score, priority: tier, arrival: arrival || undefined };
}

/** The `prioritized` set as jobs for the line. */
export function readPrioritized(keys: KeyView, overtakersOf: (job: string) => number): ScoredJob[] {
  return keys
    .sortedSet(MAIL.prioritized)
    .map((job) => ({ ...unpackJob(job), state: stateAfter(overtakersOf(job.member)) }));
}

export const membersOf = (keys: KeyView): string[] => keys.sortedSet(MAIL.prioritized).map(({ member }) => member);
