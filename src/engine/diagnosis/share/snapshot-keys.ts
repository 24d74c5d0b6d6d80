import { parseDouble, toBytes } from '#engine/redis/index.ts';
import { PastedKey } from '../facts/model/pasted-key.ts';
import type { Snapshot, SnapshotJob } from '../snapshot/schema.ts';
import { REMOVED } from './rebuild/policy.ts';

/** Recreates the keys that a snapshot sampled, with the queue’s own keys before those of its jobs. */
export function snapshotKeys(snapshot: Snapshot): PastedKey[] {
  const keys = new Map<string, PastedKey>();
  const keyOf = (suffix: string): PastedKey => {
    if (!keys.has(suffix)) keys.set(suffix, new PastedKey(toBytes(`${snapshot.queue}:${suffix}`)));
    return keys.get(suffix)!;
  };
  const addScores = (suffix: string, members: readonly Pick<SnapshotJob, 'id' | 'score'>[]): void =>
    keyOf(suffix).recordScores(
      members.flatMap(({ id, score }) => (score ? [{ member: toBytes(id), score: parseDouble(score)! }] : [])),
    );
  const addHash = (suffix: string, fields: Readonly<Record<string, number | undefined>>): void =>
    keyOf(suffix).recordFields(Object.entries(fields).map(([name, value]) => [name, value?.toString() ?? null]));
  const addString = (suffix: string, value: string | undefined, timeToLive = -1): void => {
    keyOf(suffix).value = value;
    if (timeToLive > 0) keyOf(suffix).timeToLive = timeToLive;
  };

  for (const [part, { count, jobs, last = [] }] of Object.entries(snapshot.keys)) {
    keyOf(part).size = count;
    // A snapshot lists jobs from the right-hand end of a list.
    if (/^(?:wait|paused|active)$/.test(part)) keyOf(part).ids = jobs.map(({ id }) => toBytes(id)).toReversed();
    else addScores(part, [...jobs, ...last]);
  }
  const oldest = snapshot.priorities.map(({ job }) => job);
  const scheduled = snapshot.schedulers.map(({ job }) => job);
  addScores('prioritized', oldest);
  addScores('delayed', scheduled);
  addScores('repeat', snapshot.schedulers);
  addHash('meta', snapshot.meta);
  addString('limiter', snapshot.limiterCount, snapshot.limiterTtl);
  if (snapshot.bullPaused) addString('meta-paused', '1');
  const sampled = Object.values(snapshot.keys).flatMap(({ jobs, last = [] }) => [...jobs, ...last]);
  for (const job of [...sampled, ...oldest, ...scheduled]) {
    const { id, timestamp, priority, delay, processedOn, finishedOn, atm, stc, lockTtl = -2 } = job;
    addHash(id, { timestamp, priority, delay, processedOn, finishedOn, atm, stc });
    if (lockTtl !== -2) addString(`${id}:lock`, REMOVED, lockTtl);
  }
  for (const { id, every, limit, ic, endDate } of snapshot.schedulers)
    addHash(`repeat:${id}`, { every, limit, ic, endDate });
  return [...keys.values()];
}
