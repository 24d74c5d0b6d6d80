import { Hash, type Effect, type Redis } from '#engine/redis/index.ts';
import { findFakeClock } from '../clock/fake-timers.ts';

/** One attempt at a job. */
export interface Job {
  readonly isActive: () => boolean;
  readonly describe: () => string;
}

const jobs = new Set<Job>();

/** The jobs that workers are running, under fake timers, on every server. */
export function findActiveJobs(): Job[] {
  for (const job of jobs) if (!job.isActive()) jobs.delete(job);
  return [...jobs];
}

/** Follows the locks on one server. A job is active for as long as its lock exists. */
export class JobLocks {
  readonly #redis: Redis;
  readonly #locks = new Map<string, Job>();

  constructor(redis: Redis) {
    this.#redis = redis;
  }

  record({ words, isNested, database }: Effect): void {
    const [command, lock = ''] = words;
    if (!isNested || !lock.endsWith(':lock')) return;
    const id = `${database} ${lock}`;
    const known = this.#locks.get(id);
    if (command === 'DEL' && known) {
      this.#locks.delete(id);
      jobs.delete(known);
    }
    if (command !== 'SET' || (known && jobs.has(known))) return;
    const read = (name: string): unknown => this.#redis.databases.get(database).get(name);
    const key = lock.slice(0, -':lock'.length);
    const fields = read(key);
    const clock = findFakeClock();
    if (!clock || !(fields instanceof Hash)) return;
    const job: Job = {
      // An earlier test may have left a job active on its own clock.
      isActive: () => this.#locks.get(id) === job && clock === findFakeClock() && read(lock) !== undefined,
      describe: () => Buffer.from(`"${fields.get('name')}" (${key})`, 'latin1').toString(),
    };
    this.#locks.set(id, job);
    jobs.add(job);
  }

  clear(): void {
    this.#locks.clear();
  }
}

/** The subject of a sentence. Node doesn't say which of several active jobs started an operation. */
export function describeJobs(candidates: readonly Job[]): string {
  if (candidates.length === 0) return 'Code outside a job';
  return `${candidates.length === 1 ? 'The job' : 'One of the jobs'} ${candidates.map((job) => job.describe()).join(', ')}`;
}
