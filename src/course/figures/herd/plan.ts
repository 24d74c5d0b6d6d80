import { backoffDelay } from '#engine/queue/index.ts';
import { seededRandom } from '#engine/redis/index.ts';
import { bin, greatest, max, range, type Bin } from 'd3-array';

/** How many jobs fail in the same millisecond. */
export const JOBS = 1000;
/** The width of a histogram bucket, in ms. */
export const BUCKET = 10;

export interface Policy {
  /** The base delay of an exponential backoff, in ms. */
  readonly delay: number;
  /** From 0 to 1. */
  readonly jitter: number;
}

/**
 * Every job's retry times, assuming that each attempt fails immediately.
 * @param outage the random seed
 * @returns one array per retry, in ms after the first failure
 */
export function comeBack(policy: Policy, retries: number, outage = 1): number[][] {
  const random = seededRandom(outage);
  const times: number[][] = [];
  let failures = Array.from({ length: JOBS }, () => 0);
  for (let attempt = 1; attempt <= retries; attempt += 1) {
    failures = failures.map((at) => at + backoffDelay({ type: 'exponential', ...policy }, attempt, { random }));
    times.push(failures);
  }
  return times;
}

/** Groups times, in ms, into consecutive buckets from 0. */
export function bucketsOf(times: readonly number[]): Bin<number, number>[] {
  const end = (max(times) ?? 0) + 1;
  return bin()
    .domain([0, end])
    .thresholds(range(BUCKET, end, BUCKET))(times);
}

/** The index and size of the busiest bucket. The earliest wins a tie. @param times in ms */
export function fullestBucket(times: readonly number[]): { readonly bucket: number; readonly jobs: number } {
  const { x0 = 0, length } = greatest(bucketsOf(times), (bucket) => bucket.length)!;
  return { bucket: x0 / BUCKET, jobs: length };
}
