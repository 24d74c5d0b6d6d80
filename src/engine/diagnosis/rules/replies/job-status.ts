import { quantity } from '#lib/words.ts';
import { formatDuration } from '#lib/time.ts';
import { fireTime } from '#engine/queue/index.ts';
import { toText } from '#engine/redis/index.ts';
import { RESTORE_JOBS, RETRY_JOBS } from '../../advice.ts';
import { numberField } from '../../facts/model/job-fields.ts';
import { PastedKey } from '../../facts/model/pasted-key.ts';
import { JOB_FIELDS, LIVE_PARTS, UNNAMED_JOB, type PastedQueue } from '../../facts/model/pasted-queue.ts';
import { MAX_DIAGNOSED, type QueueReplies } from '../../facts/subject.ts';
import { asCode, formatDue, formatPast, jobCode } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';
import { MESSAGES } from '../../messages/table.ts';
import { matchMessage } from '../../parse/messages/match.ts';
import type { Finding } from '../finding.ts';
import { describeStart, outcomeAfterError, type Status } from './job-history.ts';

interface Job {
  readonly id: string;
  readonly hash: PastedKey;
  readonly queue: PastedQueue;
  readonly part: ReturnType<PastedQueue['locate']>;
  readonly now: number;
}

/** A score can differ from `timestamp + delay` by this many ms without having been changed. */
const TOLERANCE = 1;

/** The first rule that applies describes the job. */
const STATUS_RULES: readonly ((job: Job) => Status | undefined)[] = [
  delayed,
  leftover,
  finished,
  waitingForChildren,
  active,
  waiting,
  missing,
  fromHash,
];

/** Describes each job that the paste looks up. */
export function describeJobs({ queue, now }: Omit<QueueReplies, 'next'>): Finding[] {
  const read = queue.jobIds.filter((id) => queue.job(id)!.fields.size > 0 || queue.job(id)!.exists === false);
  const locked = queue.part('active')?.ids.filter((id) => queue.lock(id)?.exists) ?? [];
  // `waiting` is a common mistake for `wait`, and has its own diagnosis.
  const ids = [...new Set([...read, ...queue.lookedUpIds, ...locked])].filter((id) => id !== 'waiting');
  return ids.slice(0, MAX_DIAGNOSED).flatMap((id): Finding[] => {
    const job = { id, hash: queue.job(id) ?? new PastedKey(id), queue, part: queue.locate(id), now };
    const status = STATUS_RULES.map((rule) => rule(job)).find(Boolean);
    if (!status || (job.part && job.hash.exists === false)) return [];
    const { predicate, ...details } = withStart(status, job);
    const title = `The job ${id === UNNAMED_JOB ? '' : `${jobCode(id)} `}${predicate}.`;
    return [{ severity: 'note', title, lesson: LESSONS.runOrder, ...details }];
  });
}

function delayed({ id, hash, queue, part, now }: Job): Status | undefined {
  const score = queue.part('delayed')?.score(id);
  if (part !== 'delayed' || score === undefined) return undefined;
  const due = fireTime(score);
  const drift = due - (dueTimeInHash(hash) ?? due);
  const evidence = ['This time comes from its score in `delayed`.'];
  if (Number.isFinite(drift) && Math.abs(drift) > TOLERANCE) {
    evidence.push(
      `Its \`timestamp + delay\` is ${formatDuration(Math.abs(drift), 'coarse')} ${drift > 0 ? 'earlier' : 'later'}. Retries and \`changeDelay()\` cause this, because they keep the original timestamp.`,
    );
  }
  return { predicate: formatDue(due, now), evidence, lesson: LESSONS.dueTime };
}

function leftover({ hash, part }: Job): Status | undefined {
  const lacksJob = ['timestamp', 'data', 'opts'].every((field) => hash.field(field) === null);
  // BullMQ writes `name` together with those fields, so a hash that has it was shortened when it was pasted.
  if (part || !lacksJob || hash.field('name') || !JOB_FIELDS.some((field) => hash.field(field))) return undefined;
  return {
    id: 'leftover-hash',
    severity: 'problem',
    predicate: 'is only a leftover hash, so its data is lost',
    evidence: [
      'The hash has no `data`, `opts` or `timestamp`. This happens when a worker writes to a job that has already been deleted.',
      'While the hash exists, adding a job with the same id does nothing.',
    ],
    fix: `Check that you pasted the whole hash. ${RESTORE_JOBS}`,
    lesson: LESSONS.restore,
  };
}

function finished({ id, hash, queue, part, now }: Job): Status | undefined {
  const set = (['completed', 'failed'] as const).find((name) => queue.part(name)?.has(id));
  const time = numberField(hash, 'finishedOn') ?? (set && queue.part(set)!.score(id));
  if (part || (!time && !set)) return undefined;
  const when = time ? ` at ${formatPast(time, now)}` : '';
  const reason = hash.field('failedReason');
  const evidence = [describeError(hash)];
  const duration = Number(time) - Number(numberField(hash, 'processedOn'));
  const outcome = set ?? (reason ? outcomeAfterError(hash) : 'completed');
  if (outcome === 'completed') {
    if (reason) evidence.push('That error is from an earlier attempt. A successful retry doesn’t clear it.');
    if (duration >= 0) evidence.push(`Its last run took ${formatDuration(duration, 'coarse')}.`);
    const status = reason
      ? { id: 'job-recovered', predicate: `succeeded on a retry${when}` }
      : { predicate: `finished${when}` };
    return { ...status, evidence, lesson: LESSONS.failedJobs };
  }
  if (!outcome) {
    return {
      id: 'job-outcome-unknown',
      severity: 'warning',
      predicate: 'had an error, but may have succeeded on a retry',
      evidence: [...evidence, `It finished${when}. A successful retry doesn’t clear the error.`],
      fix: 'Call `job.getState()` to find out whether it completed or failed.',
      lesson: LESSONS.failedJobs,
    };
  }
  return {
    id: 'job-failed',
    severity: 'warning',
    predicate: `failed${when}`,
    evidence,
    fix: adviseRetry(hash),
    lesson: LESSONS.failedJobs,
  };
}

function adviseRetry(hash: PastedKey): string {
  const hasFailedChild = matchMessage(hash.field('failedReason') ?? '') === 'child-failed';
  return hasFailedChild ? MESSAGES['child-failed'].fix : `Fix the cause. ${RETRY_JOBS}`;
}

function waitingForChildren({ id, queue }: Job): Status | undefined {
  const isParent = queue.part('waiting-children')?.has(id) || queue.job(`${id}:dependencies`)?.exists;
  return isParent ? { predicate: 'is waiting for its children to finish' } : undefined;
}

function active({ id, hash, queue, part, now }: Job): Status | undefined {
  if (part !== 'active' && !queue.lock(id)?.exists) return undefined;
  const started = numberField(hash, 'processedOn');
  return {
    predicate: started ? `has been active since ${formatPast(started, now)}` : 'is active',
    evidence: [
      !!queue.lock(id)?.exists &&
        'Its lock hasn’t expired. A live worker keeps renewing the lock, so a job whose handler hangs stays active indefinitely.',
    ],
    lesson: LESSONS.stuckActive,
  };
}

function waiting({ id, hash, queue, part, now }: Job): Status | undefined {
  if (part !== 'wait' && part !== 'prioritized') return undefined;
  const { size = Number.NaN, positions } = queue.part(part)!;
  const position = positions.get(id) ?? Number.NaN;
  const index = position < 0 ? size + position : position;
  const ahead = part === 'prioritized' ? index : size - 1 - index;
  const added = numberField(hash, 'timestamp');
  return {
    predicate: `is in \`${part}\`${ahead > 0 ? `, behind ${quantity(ahead, 'other job')}` : ''}`,
    evidence: added ? [`It was added at ${formatPast(added, now)}.`] : [],
  };
}

function missing({ id, hash, queue }: Job): Status | undefined {
  if (hash.exists === false) {
    return {
      predicate: 'doesn’t exist',
      evidence: ['It may have been removed, or the id, queue name or prefix may be wrong.'],
    };
  }
  const parts = LIVE_PARTS.filter((part) => queue.part(part)?.positions.get(id) === null);
  return parts.length > 0 ? { predicate: `is not in ${parts.map(asCode).join(' or ')}` } : undefined;
}

/** A hash does not record the job’s state, so these answers are tentative. */
function fromHash({ id, hash, queue, part, now }: Job): Status | undefined {
  const started = numberField(hash, 'processedOn');
  const reason = hash.field('failedReason');
  const due = dueTimeInHash(hash);
  const evidence = [
    describeError(hash),
    part
      ? `It is in \`${part}\`.`
      : 'These fields don’t show the job’s current state. Call `job.getState()` to find it.',
  ];
  if (started)
    return { predicate: `last started at ${formatPast(started, now)}`, evidence, lesson: LESSONS.stuckActive };
  if (reason) return { predicate: 'has failed at least once', evidence, lesson: LESSONS.failedJobs };
  if (queue.isProbablyPrioritized(id))
    return { predicate: 'has a priority and hasn’t started, so it is probably in `prioritized`', evidence };
  if (due) {
    const caveat =
      'This time is `timestamp + delay`, which no longer applies after a retry or a call to `changeDelay()`.';
    return { predicate: formatDue(due, now), evidence: [caveat, ...evidence], lesson: LESSONS.dueTime };
  }
  const added = numberField(hash, 'timestamp');
  const progress = hash.field('processedOn') === null ? ' and hasn’t started' : '';
  if (added) return { predicate: `was added at ${formatPast(added, now)}${progress}`, evidence };
  const delay = numberField(hash, 'delay');
  return delay ? { predicate: `has a delay of ${formatDuration(delay, 'coarse')}`, evidence } : undefined;
}

/** An unusual start leads the answer only if the job has finished and has no other diagnosis. */
function withStart(status: Status, { hash }: Job): Status {
  const start = describeStart(hash);
  if (!start) return status;
  const [main, other] = start.id && !status.id && numberField(hash, 'finishedOn') ? [start, status] : [status, start];
  return { ...main, evidence: [...(main.evidence ?? []), `It ${other.predicate}.`, ...(other.evidence ?? [])] };
}

function describeError(hash: PastedKey): string | false {
  const reason = hash.field('failedReason');
  return !!reason && `Its last error was ${asCode(toText(reason))}.`;
}

function dueTimeInHash(hash: PastedKey): number | undefined {
  const [timestamp, delay] = [numberField(hash, 'timestamp'), numberField(hash, 'delay')];
  return timestamp && delay && timestamp + delay;
}
