/** Rules about the jobs themselves. */
import { formatDuration, MINUTE } from '#lib/time.ts';
import { asCode } from '../words.ts';
import { LESSONS } from '../lessons.ts';
import { dueTime, readyJobs, readySince, type Facts, type Finding } from './facts.ts';
import { describePossibleLimit } from './limits.ts';
import { describeLastStart, describeLoad, describeStalledCheck, jobsAre, names, since } from './phrases.ts';

const LONG_WAIT = 5 * MINUTE;

export function missingHash(facts: Facts): Finding | undefined {
  // The scheduler rules report these jobs.
  const scheduled = new Set(facts.schedulers.filter(({ ic }) => ic !== undefined).map(({ job }) => job.id));
  const missing = [...readyJobs(facts), ...facts.keys.delayed.jobs, ...facts.keys.active.jobs].filter(
    (job) => job.missing && !scheduled.has(job.id),
  );
  if (missing.length === 0) return undefined;
  return {
    severity: 'problem',
    title: 'The queue lists jobs whose data is gone.',
    evidence: [
      `There is no job hash for ${names(missing.map(({ id }) => id))}. A worker that takes such a job runs it with empty data.`,
    ],
    fix: 'Check for eviction and for code that deletes or expires job keys. Then add the lost jobs again from your own records.',
    lesson: '/field-notes/#jobs-vanish',
  };
}

export function failing(facts: Facts): Finding | undefined {
  const { keys, starts, events } = facts;
  const lastSuccess = events.completed ?? keys.completed.jobs[0]?.finishedOn ?? 0;
  const attempts = starts.filter(
    ({ ended, job }) => ended && ended.at > lastSuccess && (ended.outcome === 'failed' || job.atm),
  );
  const failures =
    starts.length > 0
      ? attempts.map(({ job }) => job)
      : keys.failed.jobs.filter(({ finishedOn = 0 }) => finishedOn > lastSuccess);
  if (failures.length < (lastSuccess ? 5 : 1)) return undefined;
  const final = attempts.filter(({ ended }) => ended?.outcome === 'failed').length;
  const isWidespread = final >= (lastSuccess ? 10 : 3);
  const isPersistent = !lastSuccess && failures.filter(({ atm = 0 }) => atm > 2).length >= 3;
  return {
    severity: isWidespread ? 'problem' : isPersistent ? 'warning' : 'note',
    title: isWidespread ? 'Every recent job has failed.' : 'The latest attempts on record have failed.',
    evidence: [
      `The handler didn’t succeed for ${names(failures.map(({ id }) => id))}, and the snapshot shows no job completing since.`,
      `${jobsAre(keys.failed.count)} in \`failed\`.`,
      describeLastStart(facts),
    ],
    fix: 'Read `failedReason` on one of these jobs, which the snapshot leaves out. After fixing the cause, call `job.retry()` on the jobs you want. `queue.retryJobs()` retries every stored failure, however old, and ignores priorities, as `job.retry()` does before BullMQ 6.4.',
    lesson: LESSONS.failedJobs,
  };
}

export function recentlyStalled(facts: Facts): Finding | undefined {
  const sampled = [...readyJobs(facts), ...facts.keys.active.jobs, ...facts.starts.map(({ job }) => job)];
  const stalled = sampled.filter(({ stc }) => stc);
  if (stalled.length === 0) return undefined;
  // By default, a job fails when it stalls for the second time.
  const isFailing = facts.starts.some(
    ({ job: { stc = 0 }, ended }) => stc > 1 && ended?.outcome === 'failed' && ended.at > (facts.events.completed ?? 0),
  );
  return {
    severity: isFailing ? 'problem' : 'warning',
    title: isFailing ? 'Jobs are failing after stalling repeatedly.' : 'Jobs have stalled and may have run twice.',
    evidence: [`The stalled check requeued ${names(stalled.map(({ id }) => id))} after a lock expired.`],
    fix: 'Look for worker crashes, deploys that skip `worker.close()`, and handlers that block the event loop.',
    lesson: '/production/stalled-jobs/#job-stalled-more-than-allowable-limit',
  };
}

export function waitingChildren(facts: Facts): Finding | undefined {
  const { count, jobs } = facts.keys['waiting-children'];
  if (count === 0) return undefined;
  const isIdle = facts.runnable + facts.keys.active.count === 0;
  const isSuspect = facts.keys.failed.count > 0 || facts.now - Number(jobs[0]?.score) >= LONG_WAIT;
  if (!isIdle && !isSuspect) return undefined;
  return {
    severity: isIdle && isSuspect ? 'warning' : 'note',
    title: 'Parent jobs are waiting for their children.',
    evidence: [
      `${jobsAre(count)} in \`waiting-children\`, starting with ${names(jobs.map(({ id }) => id))}.`,
      'By default, a failed child blocks its parent indefinitely. The children may be in other queues.',
    ],
    fix: 'Find the children with `job.getDependencies()` and take a snapshot of their queue. Retry failed children rather than removing them, which would release the parent. In new flows, use `failParentOnFailure`.',
    lesson: '/field-notes/#stuck-parent',
  };
}

export function backlog(facts: Facts): Finding | undefined {
  const job = readyJobs(facts).find((ready) => facts.now - readySince(ready, facts) >= LONG_WAIT);
  if (!job || facts.keys.active.count === 0) return undefined;
  return {
    severity: 'note',
    title: 'The workers are processing a backlog.',
    evidence: [
      describeLoad(facts),
      `Job ${asCode(job.id)} has waited ${since(readySince(job, facts), facts)}.`,
      describeLastStart(facts),
      describePossibleLimit(facts),
    ],
    fix: 'Take another snapshot in a few minutes. If the backlog has grown, raise `concurrency` or add workers.',
    lesson: '/production/starvation/#the-backlog-keeps-growing',
  };
}

export function healthy(facts: Facts): Finding {
  const { active, delayed } = facts.keys;
  const isIdle = facts.runnable + active.count === 0;
  const dueIn = delayed.jobs[0] ? dueTime(delayed.jobs[0]) - facts.now : 0;
  return {
    severity: 'healthy',
    title: isIdle ? 'The queue is idle and looks healthy.' : 'The queue looks healthy.',
    evidence: [
      describeLoad(facts),
      describeLastStart(facts),
      dueIn > 0 && Number.isFinite(dueIn) && `The next delayed job is due in ${formatDuration(dueIn, 'coarse')}.`,
      describePossibleLimit(facts),
      isIdle && describeStalledCheck(facts),
      facts.priorities.length > 1 && 'Less urgent jobs will wait until all of the more urgent ones have started.',
      active.truncated && `Only the oldest ${active.jobs.length} active jobs were checked.`,
      facts.prioritiesTruncated && `Only the ${facts.priorities.length} least urgent priorities were checked.`,
      facts.schedulersTruncated && `Only the earliest ${facts.schedulers.length} schedulers were checked.`,
    ],
    lesson: LESSONS.healthCheck,
  };
}
