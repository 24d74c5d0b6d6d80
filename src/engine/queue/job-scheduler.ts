import { definedOptions, type JobOptions } from './job-options.ts';
import type { Packable } from './pack.ts';

/** What bullmq's JavaScript decides of job schedulers before a script is asked (`JobScheduler.upsertJobScheduler`). */

/** When a scheduler's jobs run: every so often, or by a pattern. Times are Unix ms. */
export interface RepeatOptions {
  /** In ms, from slot to slot. */
  readonly every?: number;
  /** As cron writes it. */
  readonly pattern?: string;
  /** Whose clock the pattern goes by, such as `Europe/Berlin`; left out, that of the process that computes a slot. */
  readonly tz?: string;
  /** How many jobs are made after an upsert. */
  readonly limit?: number;
  readonly startDate?: number;
  readonly endDate?: number;
  /** How far its slots are from the whole multiples of `every`, in ms. */
  readonly offset?: number;
  /** Whether the first job of a pattern is due at once. */
  readonly immediately?: boolean;
}

/** What a scheduler makes its jobs from. */
export interface JobTemplate {
  /** Left out, the scheduler's id. */
  readonly name?: string;
  readonly data?: Packable;
  readonly opts?: Omit<JobOptions, 'jobId' | 'delay' | 'timestamp'>;
}

/** The options of a job that a scheduler has made, as its hash holds them. */
export interface ScheduledOptions extends JobOptions {
  /** `count` says how many jobs the scheduler has made since the last upsert. */
  readonly repeat?: RepeatOptions & { readonly count?: number };
  /** The slot of a pattern's job. */
  readonly prevMillis?: number;
}

/**
 * Gives the first slot of a pattern after a moment; both are Unix ms. bullmq asks cron-parser, which only those load who
 * need it.
 * @throws {Error} for what is no pattern
 */
export type NextSlot = (pattern: string, after: number, tz?: string) => number;

/** A scheduler's next job, as the scripts are told of it. */
interface NextRun {
  /** In Unix ms; undefined with `every`, where the script computes it. */
  readonly slot: number | undefined;
  readonly options: Packable;
}

/** What bullmq refuses. @param now in Unix ms @throws {Error} with its texts */
export function checkRepeatOptions(
  { every, pattern, immediately, startDate, endDate = Infinity }: RepeatOptions,
  now: number,
): void {
  if (endDate < now) throw new Error('End date must be greater than current timestamp');
  if (pattern && every) {
    throw new Error('Both .pattern and .every options are defined for this repeatable job');
  }
  if (!pattern && !every) {
    throw new Error('Either .pattern or .every options must be defined for this repeatable job');
  }
  if (immediately && startDate) {
    throw new Error('Both .immediately and .startDate options are defined for this repeatable job');
  }
}

/**
 * Plans the next job of a scheduler.
 * @param options the template's when the scheduler is upserted, else those of the job that a worker has taken
 * @param now in Unix ms
 * @returns undefined when there is none: the limit is reached, or the end
 */
export function nextRun(
  schedulerId: string,
  { repeat: { immediately, ...repeat } = {}, ...options }: ScheduledOptions,
  now: number,
  nextSlot: NextSlot,
): NextRun | undefined {
  const { every, pattern, tz, startDate = 0, endDate = Infinity } = repeat;
  const count = (repeat.count ?? 0) + 1;
  if (count > (repeat.limit ?? Infinity) || now > endDate) return undefined;
  let slot: number | undefined;
  if (pattern) {
    const after = Math.max(now, options.prevMillis ?? 0, startDate);
    slot = immediately ? now : nextSlot(pattern, after, tz);
    if (slot > endDate) return undefined;
  }
  const offset = every && repeat.offset ? repeat.offset : null;
  return {
    slot,
    options: definedOptions({
      ...options,
      repeat: { ...repeat, offset, count, startDate: repeat.startDate, endDate: repeat.endDate },
      // With `every` there is no slot yet, and bullmq sends just that: the script writes its own over it.
      jobId: `repeat:${schedulerId}:${slot}`,
      delay: Math.max((slot ?? NaN) + (offset ?? 0) - now, 0),
      timestamp: now,
      prevMillis: slot,
      repeatJobKey: schedulerId,
    }),
  };
}
