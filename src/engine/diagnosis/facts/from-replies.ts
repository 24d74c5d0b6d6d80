import { SCORES_PER_MS } from '#engine/queue/index.ts';
import type { PasteClock } from './model/collect-keys.ts';
import { numberField } from './model/job-fields.ts';
import { listKey, type KeyListing } from './model/key-listing.ts';
import type { PastedKey } from './model/pasted-key.ts';
import type { Part, PastedQueue } from './model/pasted-queue.ts';
import type { Job, KeyFacts, QueueFacts, Scheduler } from './types.ts';

const UNKNOWN_KEY: KeyFacts = { count: 0, isExact: false, jobs: [] };

/** @param now Unix time in ms */
export function factsFromReplies(queue: PastedQueue, now: number, clock: PasteClock | undefined): QueueFacts {
  const toKey = (part: Part): KeyFacts => {
    const source = queue.part(part);
    return source ? factsOfKey(listKey(source, queue, undefined), clock) : UNKNOWN_KEY;
  };
  const keys = {
    wait: toKey('wait'),
    paused: toKey('paused'),
    active: toKey('active'),
    prioritized: toKey('prioritized'),
    delayed: toKey('delayed'),
    'waiting-children': toKey('waiting-children'),
    completed: toKey('completed'),
    failed: toKey('failed'),
  };
  const meta = (name: string): string | null | undefined => queue.part('meta')?.field(name);
  const [concurrency, max] = [meta('concurrency'), meta('max')];
  const ready = keys.wait.count + keys.paused.count + keys.prioritized.count;
  const repeat = toKey('repeat');
  return {
    now,
    keys,
    ready,
    runnable: ready,
    hasLock: queue.hasLock,
    schedulers: repeat.jobs.map((entry) => ({ ...toScheduler(entry, queue, now), clockDoubt: repeat.clockDoubt })),
    pause: findPause(queue),
    concurrency: concurrency === undefined ? undefined : Number(concurrency ?? Infinity),
    rateLimit: typeof max === 'string' ? { max: Number(max), duration: Number(meta('duration')) || undefined } : max,
    limiter: toLimiter(queue.part('limiter')),
    arrivals: Number(queue.part('pc')?.value) || undefined,
    unlisted: queue.jobIds.flatMap((id, index) => {
      const hash = queue.job(id)!;
      const isPending = hash.fields.size > 0 && !numberField(hash, 'processedOn') && !queue.locate(id);
      const [timestamp, delay = 0] = [numberField(hash, 'timestamp'), numberField(hash, 'delay')];
      const dueAt = (timestamp ?? now) + delay;
      // The score is a guess, so it must not tie with another or make the job overdue.
      return isPending && dueAt > now ? [{ id, timestamp, delay, score: dueAt * SCORES_PER_MS + index }] : [];
    }),
  };
}

/** Works for any key. It leaves out the jobs that a later reply shows elsewhere. */
export function factsOfKey({ source, elements, meaning, queue }: KeyListing, clock: PasteClock | undefined): KeyFacts {
  const jobs = elements
    .filter(({ member }) => !queue?.hasLeft(source, member))
    .map(({ member: id, score }): Job => {
      const [hash, lock] = [queue?.job(id), queue?.lock(id)];
      return {
        id,
        score,
        missing: hash?.exists === false,
        timestamp: hash && numberField(hash, 'timestamp'),
        delay: hash && numberField(hash, 'delay'),
        lockTtl: lock?.exists === false ? -2 : undefined,
        isUnconfirmed: [hash, lock].some((key) => key?.exists === false && key.readAt > source.listedAt),
      };
    });
  return {
    count: source.size ?? Math.max(elements.length, source.exists ? 1 : 0),
    isExact: source.size !== undefined,
    jobs,
    meaning,
    clockDoubt: clock ? (clock.readAt < source.listedAt ? undefined : 'later') : 'missing',
  };
}

function findPause(queue: PastedQueue): QueueFacts['pause'] {
  if (queue.part('meta-paused')?.exists) return 'bull';
  const flag = queue.part('meta')?.field('paused');
  if (typeof flag === 'string') return 'flag';
  // Bull has no `meta` hash, so a missing flag only counts if the hash may exist.
  const isFlagOff = flag === null && queue.part('meta')!.exists !== false;
  if (!isFlagOff && queue.part('paused')?.exists) return 'list';
  return flag === null ? false : undefined;
}

function toLimiter(key: PastedKey | undefined): QueueFacts['limiter'] {
  // Workers ignore a counter that never expires.
  if (key?.exists === false || key?.timeToLive === Infinity) return null;
  return key?.exists ? { count: Number(key.value) || undefined, ttl: key.timeToLive } : undefined;
}

function toScheduler({ id, score }: Job, queue: PastedQueue, now: number): Scheduler {
  const field = (name: string): number => Number(queue.job(`repeat:${id}`)?.field(name) ?? Number.NaN);
  const jobId = `repeat:${id}:${score}`;
  return {
    id,
    score,
    hasNextJob: queue.job(jobId)?.exists ?? (queue.mayContain(jobId) && undefined),
    hasEnded: field('ic') >= field('limit') || field('endDate') <= now,
    // Its job may also have run between the commands.
    mayHaveEnded: true,
  };
}
