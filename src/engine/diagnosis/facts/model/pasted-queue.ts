import { sum } from 'd3-array';
import { queueKeys, type QueuePart } from '#engine/queue/index.ts';
import type { PastedKey } from './pasted-key.ts';

/** Placeholders for a queue and a job that the paste does not name. */
export const UNNAMED_PREFIX = 'bull:<queue>:';
export const UNNAMED_JOB = '<job>';

/** Keys that only Bull, BullMQ’s predecessor, uses. */
const BULL_PARTS = ['priority', 'meta-paused'] as const;
const PARTS: ReadonlySet<string> = new Set([...Object.keys(queueKeys('')), ...BULL_PARTS]);
export type Part = QueuePart | (typeof BULL_PARTS)[number];

/** The keys that contain waiting and running jobs. */
export const LIVE_PARTS = ['wait', 'active', 'delayed', 'prioritized'] as const;
/** The keys that contain waiting jobs, other than delayed jobs and parents. */
export const READY_PARTS = ['wait', 'prioritized', 'paused'] as const;
/** Fields that distinguish a job from other records. */
export const JOB_FIELDS: readonly string[] =
  'opts delay priority progress processedOn finishedOn failedReason stacktrace returnvalue attemptsMade atm ats stc'.split(
    ' ',
  );

const COMMON_PART = /^(?:active|delayed|completed|failed|priority)$/;
const NOT_A_JOB = /^repeat:[^:]+$|^(?:metrics|de|groups)(?::|$)|:(?:lock|logs|dependencies|processed|failed)$/;

/** Whether a key suffix, such as `wait`, belongs to the queue itself rather than to a job. */
export const isPart = (suffix: string): boolean => PARTS.has(suffix);

/** Counts the waiting jobs if the sizes show that no job is active. Otherwise, returns 0. */
export function countStuck(sizeOf: (part: Part) => number | undefined): number {
  return sizeOf('active') === 0 ? sum(READY_PARTS, sizeOf) : 0;
}

/** What a paste shows of a BullMQ, Bull or EchoMQ queue. Names are byte strings. */
export class PastedQueue {
  /** The start of every key, such as `bull:mail:`. */
  readonly keyPrefix: string;
  /** The jobs whose hashes appear in the paste. */
  readonly jobIds: readonly string[];
  readonly #keys: ReadonlyMap<string, PastedKey>;

  /** @param keys the queue’s keys, by suffix */
  constructor(keyPrefix: string, keys: ReadonlyMap<string, PastedKey>) {
    this.keyPrefix = keyPrefix;
    this.jobIds = [...keys.keys()].filter((suffix) => !isPart(suffix) && !NOT_A_JOB.test(suffix));
    this.#keys = keys;
  }

  /** The queue’s name, including any hash tag. */
  get name(): string {
    return this.keyPrefix.split(':').at(-2) ?? '';
  }

  /** BullMQ’s `prefix` option. */
  get prefix(): string {
    return this.keyPrefix.split(':').slice(0, -2).join(':');
  }

  /** Whether the queue uses BullMQ Pro’s groups, which keep jobs in separate lists. */
  get hasGroups(): boolean {
    return [...this.#keys].some(([suffix, { exists }]) => exists && suffix.startsWith('groups'));
  }

  /** Whether the paste shows a lock on any job. */
  get hasLock(): boolean {
    return [...this.#keys].some(([suffix, { exists }]) => exists && suffix.endsWith(':lock'));
  }

  /** Whether the only sign of BullMQ is a key suffix that other queues use too. */
  get isAmbiguous(): boolean {
    return (
      !/bull|emq/i.test(this.keyPrefix) &&
      [...this.#keys].every(
        ([suffix, { entries, fields }]) =>
          (!isPart(suffix) || COMMON_PART.test(suffix)) && entries.length + fields.size === 0,
      )
    );
  }

  /** The jobs that were looked up with a command such as ZRANK or LPOS. */
  get lookedUpIds(): readonly string[] {
    return LIVE_PARTS.flatMap((name) => [...(this.part(name)?.positions.keys() ?? [])]);
  }

  /** The jobs that a schedule created and whose hashes exist. Their ids end with a time in Unix ms. */
  get scheduledRunIds(): readonly string[] {
    return this.jobIds.filter((id) => /^repeat:.+:\d{13}$/.test(id) && this.job(id)!.exists);
  }

  part(name: Part): PastedKey | undefined {
    return this.#keys.get(name);
  }

  job(id: string): PastedKey | undefined {
    return this.#keys.get(id);
  }

  lock(id: string): PastedKey | undefined {
    return this.#keys.get(`${id}:lock`);
  }

  /** False only if the paste lists every waiting and running job, and this one is not among them. */
  mayContain(id: string): boolean {
    return LIVE_PARTS.some((name) => {
      const part = this.part(name);
      if (!part || part.exists === undefined) return true;
      const isComplete = part.completeUpTo === Infinity || part.size === part.ids.length;
      return !isComplete || part.has(id);
    });
  }

  /** Where a waiting or running job was last seen. */
  locate(id: string): (typeof LIVE_PARTS)[number] | undefined {
    return LIVE_PARTS.find((name) => {
      const part = this.part(name);
      return part?.has(id) && !this.hasLeft(part, id);
    });
  }

  /** Whether a later reply shows that a job listed in `key` has since finished or moved. */
  hasLeft(key: PastedKey, id: string): boolean {
    const job = this.job(id);
    if (job && job.readAt > key.listedAt && Number(job.field('finishedOn')) > 0) return true;
    if (key.positions.get(id) === null) return true;
    return [...LIVE_PARTS, 'completed', 'failed'].some((name) => {
      const other = this.#keys.get(name);
      return other && other.listedAt > key.listedAt && other.has(id);
    });
  }

  /** Whether an unlisted job’s hash has a priority, no delay and no start time. */
  isProbablyPrioritized(id: string): boolean {
    const job = this.job(id);
    const isWaiting = job?.field('processedOn') === null && !job.field('finishedOn') && !Number(job.field('delay'));
    return isWaiting && Number(job.field('priority')) > 0 && !this.locate(id);
  }
}
