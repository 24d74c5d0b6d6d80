import * as active from './active-jobs.ts';
import { droppedAdds } from './deduplication.ts';
import { earlierFailures, failing, manyAttempts, postponed } from './failures.ts';
import * as jobs from './jobs.ts';
import { startedLate } from './late-starts.ts';
import * as limits from './limits.ts';
import * as lookup from './lookup.ts';
import { explainMessages } from './messages.ts';
import { waitingChildren } from './parents.ts';
import { failedCommands } from './replies/failed-commands.ts';
import { describeFragments } from './replies/job-fragments.ts';
import { describeJobs } from './replies/job-status.ts';
import { leftoverRuns } from './replies/leftover-runs.ts';
import { describeNextJob, describeWithoutNextJob } from './replies/next-job.ts';
import { describeNumbers } from './replies/number.ts';
import { checkOtherKeys, describeOtherKeys } from './replies/other-keys.ts';
import { findPitfalls } from './replies/pitfalls.ts';
import { prefixMismatch } from './replies/prefixes.ts';
import * as replies from './replies/queue.ts';
import { ofActivity, ofOtherKeys, ofQueue, ofReplies, ofServer, ofTopic, type Rule } from './rule.ts';
import * as schedulers from './schedulers.ts';
import { checkDueTimes, checkOtherScores } from './scores.ts';
import { describeServer } from './server-summary.ts';
import * as server from './server.ts';
import { overtaken, starved } from './starvation.ts';
import { backlog, WAITING } from './waiting.ts';
import * as workers from './workers.ts';

const STOPPED = [...WAITING, 'no-worker', 'not-promoted', 'left-delayed', 'no-recent-worker', 'starved', 'overtaken'];
const LIMITS = ['concurrency', 'rate-limit', 'worker-rate-limit'];

function description(id: string, check: Rule['check']): Rule {
  return { id, check, isDescription: true };
}

/** Every rule. Causes come before their consequences, and the earlier of two equally severe findings ranks first. */
export const RULES: readonly Rule[] = [
  { id: 'message', check: ofTopic('messages', explainMessages) },
  description('unchecked-counts', ofReplies(replies.replacedCounts)),
  description('skipped-counts', ofTopic('commands', replies.skippedCounts)),
  description('unknown-library', ofReplies(replies.unknownLibrary)),
  {
    id: 'writes',
    check: ofServer(
      server.memoryFull,
      server.saveFailed,
      server.noReplicas,
      server.replica,
      server.loading,
      ...server.PAST_REFUSALS,
    ),
    signs: ['writes'],
    explains: [...STOPPED, 'no-lock', 'lock-not-renewed', 'server-info'],
  },
  { id: 'unreadable', check: ofActivity(lookup.unreadable), isFinal: true },
  { id: 'wrong-type', check: ofActivity(lookup.wrongKeyType), isFinal: true },
  { id: 'not-found', check: ofActivity(lookup.notFound), explains: STOPPED },
  { id: 'paused', check: ofQueue(limits.paused), signs: ['waits'], explains: [...STOPPED, ...LIMITS] },
  { id: 'left-in-paused', check: ofQueue(limits.leftInPaused), signs: ['waits'], explains: STOPPED },
  { id: 'recently-stalled', check: ofActivity(active.recentlyStalled), signs: ['workers'] },
  {
    id: 'no-lock',
    check: ofQueue(active.stalled),
    signs: ['workers'],
    explains: [...STOPPED, ...LIMITS, 'lock-not-renewed', 'long-running'],
  },
  {
    id: 'lock-not-renewed',
    check: ofActivity(active.lockNotRenewed),
    signs: ['workers'],
    explains: [...STOPPED, ...LIMITS, 'long-running'],
  },
  { id: 'long-running', check: ofActivity(active.longRunning), signs: ['workers'], explains: [...WAITING, ...LIMITS] },
  { id: 'postponed', check: ofActivity(postponed), signs: ['success'] },
  { id: 'rate-limit', check: ofQueue(limits.rateLimitReached), signs: ['waits'], explains: WAITING },
  {
    id: 'concurrency',
    check: ofQueue(limits.concurrencyReached),
    signs: ['waits'],
    explains: [...WAITING, 'worker-rate-limit'],
  },
  { id: 'no-hash', check: ofQueue(jobs.missingHash), signs: ['success'] },
  { id: 'clock-skew', check: ofActivity(workers.clockSkew), signs: ['dueTimes'], explains: ['early-jobs'] },
  { id: 'early-jobs', check: ofActivity(workers.earlyJobs), signs: ['dueTimes'] },
  { id: 'no-worker', check: ofQueue(workers.noWorker), signs: ['workers', 'waits'], explains: STOPPED },
  { id: 'worker-rate-limit', check: ofQueue(limits.workerRateLimit), signs: ['waits'], explains: WAITING },
  { id: 'left-delayed', check: ofActivity(workers.leftDelayed), signs: ['waits'], explains: WAITING },
  { id: 'no-next-run', check: ofQueue(schedulers.deadScheduler), signs: ['dueTimes'] },
  { id: 'failing', check: ofActivity(failing), signs: ['success'], explains: ['earlier-failures'] },
  { id: 'earlier-failures', check: ofActivity(earlierFailures), signs: ['success'] },
  { id: 'many-attempts', check: ofActivity(manyAttempts), signs: ['success'] },
  { id: 'failing-scheduler', check: ofQueue(schedulers.failingScheduler), signs: ['success'] },
  { id: 'duplicate-adds', check: ofActivity(jobs.duplicateAdds), signs: ['throughput'] },
  { id: 'deduplicated-adds', check: ofActivity(droppedAdds), signs: ['throughput'] },
  { id: 'starved', check: ofActivity(starved), signs: ['waits'], explains: WAITING },
  { id: 'overtaken', check: ofActivity(overtaken), signs: ['waits'], explains: WAITING },
  { id: 'backlog', check: ofActivity(backlog), signs: ['waits'], explains: [...WAITING, 'started-late'] },
  { id: 'started-late', check: ofActivity(startedLate), signs: ['waits'] },
  { id: 'several-schedules', check: ofQueue(schedulers.severalSchedules) },
  { id: 'due-times', check: ofQueue(checkDueTimes), signs: ['dueTimes'] },
  { id: 'scores', check: ofQueue(checkOtherScores) },
  { id: 'late-schedule', check: ofQueue(schedulers.lateScheduler), signs: ['waits'] },
  { id: 'waiting-children', check: ofActivity(waitingChildren), signs: ['waits', 'throughput'] },
  { id: 'replaced-jobs', check: ofActivity(jobs.replacedJobs), signs: ['throughput'] },
  { id: 'copied-schedulers', check: ofQueue(schedulers.copiedSchedulers) },
  {
    id: 'timing-unknown',
    check: ofActivity(lookup.timingUnknown),
    signs: ['workers', 'waits', 'throughput', 'dueTimes'],
  },
  {
    id: 'server',
    check: ofServer(
      server.evictedKeys,
      server.evictionPolicy,
      server.sentinel,
      server.connectionLimit,
      server.rejectedConnections,
      server.oldVersion,
      server.longBlockedClient,
      server.recentStart,
    ),
    explains: ['server-info'],
  },
  { id: 'finished-jobs', check: ofQueue(jobs.finishedJobs) },
  { id: 'no-recent-worker', check: ofActivity(workers.noRecentWorker), signs: ['workers'] },
  { id: 'ended-scheduler', check: ofQueue(schedulers.endedScheduler) },
  { id: 'leftover-runs', check: ofReplies(leftoverRuns) },
  { id: 'info-denied', check: ofActivity(lookup.infoDenied) },

  description('next-job', ofReplies(describeNextJob)),
  description('job', ofReplies(describeJobs)),
  description('next-schedule', ofReplies(replies.describeNextSchedule)),
  description('counts', ofReplies(replies.describeCounts)),
  description('no-next-job', ofReplies(describeWithoutNextJob)),
  description('last-event', ofReplies(replies.describeLastEvent)),
  description('other-scores', ofOtherKeys(checkOtherKeys)),
  description('other-key', ofOtherKeys(describeOtherKeys)),
  description('prefix-mismatch', ofTopic('prefixes', prefixMismatch)),
  description('job-fragment', ofTopic('fragments', describeFragments)),
  description('number', ofTopic('numbers', describeNumbers)),
  description('command-failed', ofTopic('commands', failedCommands)),
  description('pitfall', ofTopic('commands', findPitfalls)),
  description('server-info', ofTopic('messages', describeServer)),
];
