import { backoffDelay } from '#emq/backoff.ts';
import { seededRandom } from '#redis/index.ts';
import { range } from 'd3-array';
import { BUCKET, JOBS, type Policy } from './plan.ts';

/** How many jobs the service can take in one bucket. */
export const CAPACITY = 30;
/** How long an overload takes it down for, in ms. */
export const DOWNTIME = 500;
export const RETRIES = 3;

export interface Load {
  /** The start of the bucket, in ms after the first failure. */
  readonly at: number;
  readonly jobs: number;
  readonly isServed: boolean;
}

export interface Traffic {
  readonly loads: readonly Load[];
  /** In ms after the first failure. */
  readonly crashes: readonly number[];
  readonly served: number;
}

/** Retries every job against a model service that crashes when overloaded. Jobs that find it down back off again. */
export function simulateService(policy: Policy, seed: number): Traffic {
  const random = seededRandom(seed);
  const backoff = { type: 'exponential', ...policy };
  const buckets: ({ time: number; retry: number }[] | undefined)[] = [];
  function schedule(failedAt: number, retry: number, firstBucket: number): void {
    const time = failedAt + backoffDelay(backoff, retry, { random });
    (buckets[Math.max(Math.floor(time / BUCKET), firstBucket)] ??= []).push({ time, retry });
  }
  range(JOBS).forEach(() => schedule(0, 1, 0));

  const loads: Load[] = [];
  const crashes: number[] = [];
  let served = 0;
  let upAt = 0;
  for (const [index, jobs] of buckets.entries()) {
    if (!jobs) continue;
    const at = index * BUCKET;
    if (at >= upAt && jobs.length > CAPACITY) {
      crashes.push(at);
      upAt = at + DOWNTIME;
    }
    loads.push({ at, jobs: jobs.length, isServed: at >= upAt });
    if (at >= upAt) served += jobs.length;
    else for (const { time, retry } of jobs) if (retry < RETRIES) schedule(time, retry + 1, index + 1);
  }
  return { loads, crashes, served };
}
