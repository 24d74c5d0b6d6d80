import { version } from 'bullmq/dist/esm/version.js';
import { Queue } from '../queue.ts';

/** The states that {@link WholeQueue.getCounts} counts, and the part of the queue that holds each. */
const COUNTED = {
  active: 'active',
  completed: 'completed',
  delayed: 'delayed',
  failed: 'failed',
  prioritized: 'prioritized',
  waiting: 'wait',
  'waiting-children': 'waiting-children',
} as const;

/** bullmq's default. */
const MAX_EVENTS = 10_000;

/** A queue with those methods, too, that only tests call. */
export class WholeQueue extends Queue {
  /** Writes what bullmq writes when a queue is opened: its version, and how many events are kept. */
  writeMeta(): void {
    this.runner.send('HSET', this.keys.meta, 'opts.maxLenEvents', MAX_EVENTS, 'version', `bullmq:${version}`);
  }

  /** From now on workers get jobs again. */
  resume(): void {
    let isFirst = true;
    let remaining: number;
    do {
      remaining = Number(this.runner.run('resume', ['resumed', Number(isFirst)]));
      isFirst = false;
    } while (remaining > 0);
  }

  /** Removes a scheduler, and its next job if that is still delayed. @returns whether there was one */
  removeJobScheduler(schedulerId: string): boolean {
    return this.runner.run('removeJobScheduler', [schedulerId, this.keys['']]) === 0;
  }

  /** How many jobs are in each state. */
  getCounts(): Readonly<Record<keyof typeof COUNTED, number>> {
    const counts = this.runner.run('getCounts', Object.values(COUNTED)) as number[];
    return Object.fromEntries(Object.keys(COUNTED).map((state, i) => [state, counts[i]])) as Record<
      keyof typeof COUNTED,
      number
    >;
  }

  /** The state of a job: one of those that are counted, or `unknown`. */
  getState(jobId: string): string {
    return String(this.runner.run('getState', [jobId]));
  }
}
