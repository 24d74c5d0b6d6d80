/** Reads what BullMQ stores in a job's hash into the job's record. */
import { toText } from '#engine/redis/index.ts';
import type { JobRecord, Mutable, Span } from './run-record.ts';
import { fieldOf, splitKey } from './write.ts';

export type JobDraft = Mutable<Omit<JobRecord, 'spans' | 'writes'>> & { spans: Mutable<Span>[]; writes: number[] };

const MAX_TEXT = 1000;
/** BullMQ's short names for the options that release a parent when its child fails. */
const ON_FAILURE = [
  ['fpof', 'fail-parent'],
  ['cpof', 'continue-parent'],
  ['idof', 'ignore'],
  ['rdof', 'ignore'],
] as const;

/** Starts a record if an HSET stores a new job. Its queue and id are known once it enters a list or set. */
export function createJob(words: readonly string[]): JobDraft | undefined {
  const name = fieldOf(words, 2, 'name');
  const options = name === undefined ? undefined : fieldOf(words, 2, 'opts');
  if (name === undefined || options === undefined) return undefined;
  const data = excerpt(fieldOf(words, 2, 'data') ?? '');
  const job: JobDraft = { queue: '', id: '', name: excerpt(name), data, spans: [], writes: [] };
  const attempts = Number(/"attempts":"?(\d{1,15})/.exec(options)?.[1]);
  if (attempts > 0) job.maxAttempts = attempts;
  if (options.includes('"backoff":')) job.hasBackoff = true;
  const delay = Number(fieldOf(words, 2, 'delay'));
  if (delay > 0 && Number.isFinite(delay)) job.delay = delay;
  return job;
}

export function readParent(job: JobDraft, words: readonly string[]): void {
  const key = fieldOf(words, 2, 'parentKey');
  if (key === undefined) return;
  // The ids of a scheduler's jobs contain colons.
  const colon = key.indexOf(':repeat:');
  const [queue, id] = colon === -1 ? splitKey(key) : [key.slice(0, colon), key.slice(colon + 1)];
  job.parent = { queue: toText(queue), id: toText(id) };
  const options = fieldOf(words, 2, 'parent') ?? '';
  const onFailure = ON_FAILURE.find(([option]) => options.includes(`"${option}":true`));
  if (onFailure) job.onFailure = onFailure[1];
}

/** @param deferredFailure the reason, if BullMQ had already marked the job to fail without running */
export function readFailure(job: JobDraft, words: readonly string[], deferredFailure: string | undefined): void {
  const attempt = lastAttempt(job);
  const reason = fieldOf(words, 2, 'failedReason');
  if (!attempt) return;
  if (reason !== undefined) endAttempt(job, 'failed', reason);
  if (reason !== undefined && reason === deferredFailure) attempt.failure = 'deferred';
  // The field is a JSON array with one stack trace per failure, newest last.
  const newest = fieldOf(words, 2, 'stacktrace')?.split('","').at(-1) ?? '';
  if (/^(\[")?UnrecoverableError\b/.test(newest)) attempt.failure ??= 'unrecoverable';
}

export function endAttempt(job: JobDraft, outcome: NonNullable<Span['outcome']>, error: string | undefined): void {
  const attempt = lastAttempt(job);
  if (!attempt) return;
  attempt.outcome ??= outcome;
  if (error !== undefined) attempt.error ??= excerpt(error);
}

export function countAttempt(job: JobDraft, attemptsMade: number): void {
  const attempt = lastAttempt(job);
  if (attempt) attempt.attempt = attemptsMade;
}

function lastAttempt(job: JobDraft): Mutable<Span> | undefined {
  return job.spans.findLast(({ state }) => state === 'active');
}

function excerpt(bytes: string): string {
  return toText(bytes).slice(0, MAX_TEXT);
}
