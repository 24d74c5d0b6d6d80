import { backoffDelay } from '#engine/queue/index.ts';
import { seededRandom } from '#engine/redis/index.ts';
import { range } from 'd3-array';
import { BUCKET, JOBS, type Policy } from './plan.ts';

/** How many jobs the service can take in one bucket. */
export const CAPACITY = 30;
/** How long an overload takes it down for, in ms. */
export const DOWNTIME = 500;
export const RETRIES = 3;
/** How many of the jobs are followed on their journeys. */
export const FOLLOWED = 50;

/** When the last retry runs without jitter, in ms after the first failure. */
export const lastWave = (delay: number): number => delay * (2 ** RETRIES - 1);

export interface Journey {
  /** When each retry reaches the service, in ms after the first failure. */
  readonly arrivals: readonly number[];
  readonly isServed: boolean;
}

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
  /** How many jobs ran out of attempts. */
  readonly lost: number;
  readonly journeys: readonly Journey[];
}

/** Retries every job against a model service that crashes when overloaded. Jobs that find it down back off again. */
export function simulateService(policy: Policy, seed: number): Traffic {
  const random = seededRandom(seed);
  const backoff = { type: 'exponential', ...policy };
  const buckets: ({ job: number; time: number; retry: number }[] | undefined)[] = [];
  function schedule(job: number, failedAt: number, retry: number, firstBucket: number): void {
    const time = failedAt + backoffDelay(backoff, retry, { random });
    (buckets[Math.max(Math.floor(time / BUCKET), firstBucket)] ??= []).push({ job, time, retry });
  }
  range(JOBS).forEach((job) => schedule(job, 0, 1, 0));

  const loads: Load[] = [];
  const crashes: number[] = [];
  const journeys = range(FOLLOWED).map(() => ({ arrivals: [] as number[], isServed: false }));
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
    for (const { job, time, retry } of jobs) {
      const journey = journeys[job];
      if (journey) {
        journey.arrivals.push(at);
        journey.isServed = at >= upAt;
      }
      if (at < upAt && retry < RETRIES) schedule(job, time, retry + 1, index + 1);
    }
  }
  return { loads, crashes, served, lost: JOBS - served, journeys };
}
