/** Rules about workers that are missing, dead or occupied. */
import { formatDuration, MINUTE, SECOND } from '#lib/time.ts';
import { MAX_PROMOTED } from '#emq/steps/promote.ts';
import type { SnapshotJob } from '../snapshot/schema.ts';
import { asCode } from '../words.ts';
import { LESSONS } from '../lessons.ts';
import {
  dueTime,
  isLocked,
  latest,
  queuedBy,
  REACTION_TIME,
  readyJobs,
  readySince,
  SAME_SCRIPT,
  type Facts,
  type Finding,
} from './facts.ts';
import { describePossibleLimit } from './limits.ts';
import {
  describeLastStart,
  describeLoad,
  describeOtherQueues,
  describeStalledCheck,
  jobsAre,
  names,
  since,
} from './phrases.ts';

const DEFAULT_LOCK = 30 * SECOND;
/** A default lock is renewed before half of it has run out. */
const LOW_LOCK = DEFAULT_LOCK / 2 - REACTION_TIME;
/** An idle worker looks for jobs at least this often by default. */
const LONGEST_BLOCK = 10 * SECOND;
const LONG_RUN = 5 * MINUTE;
const START_WORKER =
  'Check that a worker is running, isn’t paused, and uses the same server, database, prefix and queue name.';
const PROMOTION = 'A due job stays in `delayed` until a worker asks for its next job.';
const CONFIRM = 'It is too early to be sure, so take another snapshot in 30 seconds.';

export function stalled(facts: Facts): Finding | undefined {
  // Bull locks a job one round trip after making it active.
  const isBeingClaimed = !facts.hasMeta && facts.hasStalledCheck;
  const unlocked = facts.keys.active.jobs.filter((job) => !isLocked(job) && !(isBeingClaimed && !job.processedOn));
  if (unlocked.length === 0) return undefined;
  return {
    severity: 'problem',
    title: unlocked.length === 1 ? 'An active job has stalled.' : 'Active jobs have stalled.',
    evidence: [
      `${jobsAre(unlocked.length)} active without a lock: ${names(unlocked.map(({ id }) => id))}.`,
      facts.keys.active.truncated && `Only the oldest ${facts.keys.active.jobs.length} active jobs were checked.`,
      'A lock expires when its worker dies, loses its connection or blocks the event loop.',
      describeStalledCheck(facts),
    ],
    fix: 'Make sure that a worker is running without `skipStalledCheck`. It will requeue stalled jobs in about a minute, so they may run twice. Then look for crashes or CPU-heavy handlers.',
    lesson: LESSONS.stuckActive,
  };
}

export function lockNotRenewed(facts: Facts): Finding | undefined {
  const expiring = facts.keys.active.jobs.filter(({ lockTtl = -2 }) => lockTtl >= 0 && lockTtl < LOW_LOCK);
  const neverRenewed = expiring.find((job) => hasOriginalLock(job, facts));
  // Once a lock has been renewed, a dead worker looks the same as a live one with a short `lockDuration`.
  const isSilent =
    !facts.hasStalledCheck && facts.now - Math.max(facts.lastStart, facts.lastFinish) > DEFAULT_LOCK - LOW_LOCK;
  const job = neverRenewed ?? (isSilent ? expiring[0] : undefined);
  if (!job) return undefined;
  return {
    severity: neverRenewed || facts.stuckFor >= DEFAULT_LOCK ? 'warning' : 'note',
    title: neverRenewed
      ? 'A worker seems to have died or frozen during a job.'
      : 'A worker may be using a short lock, or it may have died during a job.',
    evidence: [
      `The lock on job ${asCode(job.id)} expires in ${formatDuration(job.lockTtl!, 'coarse')}. With the default \`lockDuration\`, a live worker would have renewed it by now.`,
      CONFIRM,
    ],
    fix: 'Check whether the worker crashed or is blocking its event loop. If the lock expires, the job stalls and another worker can run it again.',
    lesson: '/production/stalled-jobs/#why-recovery-takes-about-a-minute',
  };
}

export function noWorker(facts: Facts): Finding | undefined {
  const severity = facts.ready > 0 && rateInactivity(facts);
  if (!severity) return undefined;
  const oldest = Math.min(...readyJobs(facts).map((job) => readySince(job, facts)));
  return {
    severity,
    title: severity === 'problem' ? 'No worker is taking jobs from this queue.' : 'There may be no worker taking jobs.',
    evidence: [
      describeLoad(facts),
      `The oldest sampled job has waited ${since(oldest, facts)}.`,
      describeOverdue(facts),
      facts.hasMarker && 'The wake-up marker is still set, and an idle worker would have taken it immediately.',
      describeStalledCheck(facts),
      describeLastStart(facts),
      describeOtherQueues(facts),
      severity !== 'problem' && CONFIRM,
    ],
    fix: START_WORKER,
    lesson: LESSONS.noWorker,
  };
}

export function overdue(facts: Facts): Finding | undefined {
  const [head] = facts.keys.delayed.jobs;
  const severity = facts.ready === 0 && !!facts.dueCount && rateInactivity(facts);
  if (!head || !severity || (severity === 'note' && facts.now - dueTime(head) < REACTION_TIME)) return undefined;
  return {
    severity,
    title: 'Delayed jobs are overdue, and no worker has promoted them.',
    evidence: [
      describeOverdue(facts),
      PROMOTION,
      describeStalledCheck(facts),
      describeOtherQueues(facts),
      severity !== 'problem' && CONFIRM,
    ],
    fix: `${START_WORKER} If so, compare its clock with the server’s.`,
    lesson: '/r4-01/sweep-on-the-workers-path/#why-overdue-jobs-stay-delayed',
  };
}

export function notPromoted(facts: Facts): Finding | undefined {
  const [head] = facts.keys.delayed.jobs;
  if (!head || !facts.dueCount || facts.dueCount > MAX_PROMOTED) return undefined;
  const expectedBy = latest([dueTime(head) + LONGEST_BLOCK, queuedBy(head, facts)]);
  if (facts.starts.filter(({ at }) => at > expectedBy).length < 2) return undefined;
  return {
    severity: 'problem',
    title: 'Workers are taking jobs but leaving overdue ones delayed.',
    evidence: [
      describeOverdue(facts),
      describeLastStart(facts),
      'Each worker uses its own clock to decide which jobs are due.',
    ],
    fix: 'Check whether the workers’ clocks are behind the server’s. On BullMQ 1, run a `QueueScheduler`.',
    lesson: '/r4-01/sweep-on-the-workers-path/#clock-skew-makes-jobs-early-or-late',
  };
}

export function longRunning(facts: Facts): Finding | undefined {
  const job = facts.keys.active.jobs.find(isLocked);
  if (job?.processedOn === undefined) return undefined;
  if (facts.now - job.processedOn < Math.max(LONG_RUN, 3 * longestRecentRun(facts))) return undefined;
  return {
    severity: facts.stuckFor >= LONG_RUN ? 'problem' : 'warning',
    title: 'A worker is running a very long job and may be hung.',
    evidence: [
      `Job ${asCode(job.id)} has been active for ${since(job.processedOn, facts)}. It won’t stall as long as its worker renews the lock.`,
      describeLoad(facts),
      describeOverdue(facts),
    ],
    fix: 'If the job should have finished, restart its worker and add a timeout to the handler. Otherwise, raise `concurrency` or add workers so that other jobs can run.',
    lesson: LESSONS.stuckActive,
  };
}

export function workersBusy(facts: Facts): Finding | undefined {
  const [job] = facts.keys.active.jobs;
  if (!job) return undefined;
  const lastProgress = Math.max(facts.lastStart, facts.lastFinish);
  const isUsualPace = facts.now - lastProgress < Math.max(REACTION_TIME, 2 * longestRecentRun(facts));
  const [nextDue] = facts.keys.delayed.jobs;
  const overdueFor = nextDue && facts.dueCount ? facts.now - latest([dueTime(nextDue), queuedBy(nextDue, facts)]) : 0;
  if (Number.isFinite(facts.lastFinish) && isUsualPace && overdueFor < LONGEST_BLOCK) return undefined;
  return {
    severity: facts.stuckFor >= DEFAULT_LOCK && !isUsualPace ? 'warning' : 'note',
    title: busyTitle(facts, overdueFor),
    evidence: [
      describeLoad(facts),
      job.processedOn !== undefined && `Job ${asCode(job.id)} has been active for ${since(job.processedOn, facts)}.`,
      describeOverdue(facts),
      !!facts.dueCount && PROMOTION,
      describePossibleLimit(facts),
      'A hung handler looks the same, and so does a worker that has just died, until its lock expires and the job stalls.',
    ],
    fix: 'Take another snapshot in 30 seconds. If jobs are finishing too slowly, raise `concurrency` or add workers. If none finish, check the handler.',
    lesson: LESSONS.stuckActive,
  };
}

export function noRecentWorker(facts: Facts): Finding | undefined {
  if (facts.hasRecentWorker) return undefined;
  const [next] = facts.keys.delayed.jobs;
  return {
    severity: 'note',
    title: 'There is no recent sign of a worker.',
    evidence: [
      describeLoad(facts),
      !!next && `${jobsAre(facts.keys.delayed.count)} delayed and will need a worker when due.`,
      describeStalledCheck(facts),
      'A live worker can also miss one check, or turn the checks off with `skipStalledCheck`.',
    ],
    fix: START_WORKER,
    lesson: LESSONS.noWorker,
  };
}

function busyTitle(facts: Facts, overdueFor: number): string {
  if (facts.runnable === 0) return 'A job is active, and its worker appears to be busy.';
  if (facts.ready === 0 || overdueFor >= LONGEST_BLOCK)
    return 'Delayed jobs are overdue while the workers appear to be busy.';
  const hasStopped =
    Number.isFinite(facts.lastFinish) && facts.stuckFor > Math.max(REACTION_TIME, 5 * longestRecentRun(facts));
  return hasStopped
    ? 'Jobs have stopped finishing. A worker may be running a slow job, or it may have died.'
    : 'Jobs are waiting while the workers appear to be busy.';
}

/** How serious it is that jobs are runnable while none is active. */
function rateInactivity(facts: Facts): Finding['severity'] | undefined {
  if (facts.keys.active.count > 0) return undefined;
  if (!facts.hasRecentWorker || facts.stuckFor > LONGEST_BLOCK + REACTION_TIME) return 'problem';
  if (facts.stuckFor >= REACTION_TIME) return facts.hasStalledCheck ? 'warning' : 'problem';
  // A missing marker means that a worker has just been woken.
  return facts.hasMarker || facts.ready === 0 || !facts.hasMeta ? 'note' : undefined;
}

/** Whether the job’s lock expires one default `lockDuration` after the job started. */
function hasOriginalLock({ id, lockTtl = 0, processedOn = Infinity }: SnapshotJob, { now, starts }: Facts): boolean {
  const lockedAt = now + lockTtl - DEFAULT_LOCK;
  const start = starts.find(({ job }) => job.id === id);
  // `processedOn` comes from the worker’s clock, so it needs a wider margin.
  return start ? Math.abs(lockedAt - start.at) < SAME_SCRIPT : Math.abs(lockedAt - processedOn) < REACTION_TIME / 2;
}

function longestRecentRun({ starts, keys }: Facts): number {
  return Math.max(
    0,
    ...starts.map(({ at, ended }) => (ended?.outcome === 'completed' ? ended.at - at : 0)),
    ...keys.completed.jobs.map(({ processedOn = Infinity, finishedOn = 0 }) => finishedOn - processedOn),
  );
}

function describeOverdue(facts: Facts): string | false {
  const [head] = facts.keys.delayed.jobs;
  if (!head || !facts.dueCount) return false;
  return `${jobsAre(facts.dueCount)} overdue in \`delayed\`. Job ${asCode(head.id)} was due ${since(dueTime(head), facts)} before the snapshot.`;
}
