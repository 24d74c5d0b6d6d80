import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const JOB_STATE = {
  'awaited-job-missing': {
    patterns: ['Missing key for job …. isFinished'],
    severity: 'problem',
    title: '`waitUntilFinished()` couldn’t find its job.',
    cause:
      'The job was already gone when the call checked on it. Usually it had finished, and `removeOnComplete` or `removeOnFail` had deleted it along with its result.',
    fix: 'Check those options on the queue, the worker and other jobs, because the job has to exist until you start waiting. The error doesn’t mean that the job failed or never ran.',
    lesson: '/field-notes/wait-until-finished/',
  },
  'job-missing': {
    patterns: ['Missing key for job …', "Couldn't retry job: The job doesn't exist"],
    severity: 'problem',
    title: 'A job no longer existed when the client tried to update it.',
    cause:
      'Its hash may have been removed by a retention limit, a clean-up call or eviction. If it happens to every job, the likely cause is the ioredis `keyPrefix` option, which makes BullMQ look for the hash under the wrong name.',
    fix: 'Check whether the connection options include `keyPrefix`, which BullMQ doesn’t support. Await calls such as `job.updateProgress()` before the handler returns. Check `removeOnComplete`, any code that deletes jobs, and `evicted_keys` in `INFO stats`.',
    lesson: LESSONS.evicted,
  },
  'lock-lost': {
    patterns: [
      'Missing lock for job …',
      'could not renew lock',
      'Could not release lock for job',
      'Unable to renew nonexisting lock',
    ],
    severity: 'problem',
    title: 'A worker no longer held the lock on its job.',
    cause:
      'The usual cause is a handler that blocks the event loop until the lock expires, so the job may run twice. A lost connection, eviction or moving the job inside its handler can also remove the lock.',
    fix: 'Move CPU-bound work to a sandboxed processor, or raise `lockDuration`. Return or throw instead of completing or failing the job yourself. In BullMQ, throw a `DelayedError` after `moveToDelayed(time, token)`.',
    lesson: LESSONS.locks,
  },
  'lock-mismatch': {
    patterns: ['Lock mismatch for job'],
    severity: 'problem',
    title: 'A token didn’t match the job’s lock.',
    cause: 'Either your code passed the wrong token, or the job stalled and has been picked up again.',
    fix: 'If you move the job yourself, pass the token that the handler received. Otherwise, check whether the handler blocks the event loop until its lock expires.',
    lesson: LESSONS.locks,
  },
  'stall-limit': {
    patterns: ['job stalled more than allowable limit', 'job stalled more than maxStalledCount'],
    severity: 'problem',
    title: 'A job failed because it stalled too often.',
    cause: 'The job lost its lock more than `maxStalledCount` times, which fails a job even if it has attempts left.',
    fix: 'Check whether the handler blocks the event loop, or whether workers crashed or were restarted. The linked lesson explains both causes, and what to do about the failed jobs.',
    lesson: LESSONS.stallLimit,
  },
  'start-limit': {
    patterns: ['job started more than allowable limit'],
    severity: 'problem',
    title: 'A job failed because it was started too often.',
    cause:
      'It exceeded the worker’s `maxStartedAttempts`, which also counts starts that end in a stall, a rate limit or a manual delay.',
    fix: 'Find out why the job keeps returning to the queue, or raise `maxStartedAttempts`.',
    lesson: LESSONS.stallLimit,
  },
  'not-active': {
    patterns: ['Job … is not in the active state', 'is not in the active state'],
    severity: 'problem',
    title: 'A job wasn’t active when the client tried to move it.',
    cause: 'It may have stalled and been requeued, or your code may have moved a job that it wasn’t processing.',
    fix: 'Let the worker finish each job by returning or throwing from the handler. If you already do, look for a blocked event loop.',
    lesson: LESSONS.locks,
  },
  'not-failed': {
    patterns: [
      'Job … is not in the failed state',
      'is not in the failed state',
      'The job has been already retried or has not failed',
    ],
    severity: 'warning',
    title: '`retry()` was called on a job that wasn’t in `failed`.',
    cause: 'The job may be waiting for an automatic retry, or someone may have retried it already.',
    fix: 'Catch the error and check `job.getState()`.',
    lesson: '/field-notes/not-failed/',
  },
  'not-delayed': {
    patterns: ['Job … is not in the delayed state', 'is not in the delayed state', 'is not in a delayed state'],
    severity: 'warning',
    title: 'The job wasn’t in `delayed`.',
    cause: '`promote()` and `changeDelay()` only work on delayed jobs, and this one may already have been promoted.',
    fix: 'Catch the error and check `job.getState()`, because a job can become due at any moment.',
    lesson: '/r4-01/promote-one-by-name/#run-a-delayed-job-now',
  },
  'wrong-state': {
    patterns: ['Job … is not in the … state'],
    severity: 'warning',
    title: 'A job wasn’t in the state that the call required.',
    cause: 'Another client may have moved the job first.',
    fix: 'Catch the error and check `job.getState()`.',
    lesson: LESSONS.lifecycle,
  },
  'job-locked': {
    patterns: [
      'could not be removed because it is locked by another worker',
      'Could not remove job',
      "Couldn't retry job: The job is locked",
    ],
    severity: 'warning',
    title: 'A locked job couldn’t be removed or retried.',
    cause: 'A worker holds a job’s lock for as long as the handler runs.',
    fix: 'Wait for the job to finish. If it never does, look for a call in the handler that hangs.',
    lesson: '/production/stalled-jobs/#jobs-are-stuck-in-active',
  },
  'wait-timeout': {
    patterns: ['timed out before finishing, no finish notification arrived'],
    severity: 'warning',
    title: '`waitUntilFinished()` timed out.',
    cause: 'No completion or failure event arrived in time. The timeout doesn’t cancel the job, so it may still run.',
    fix: 'Check `job.getState()`, and make sure that the worker and `QueueEvents` use the same server, prefix and queue name.',
    lesson: '/field-notes/wait-until-finished/',
  },
  'control-signal': {
    patterns: [
      'bullmq:rateLimitExceeded',
      'bullmq:movedToDelayed',
      'bullmq:movedToWaitingChildren',
      'bullmq:movedToWait',
    ],
    severity: 'note',
    title: 'A handler signalled that its job should continue later.',
    cause:
      'BullMQ uses errors such as `RateLimitError` and `DelayedError` as signals, and doesn’t count them as failures.',
    fix: 'If you catch one of these errors, throw it again unchanged so that the worker receives it.',
    lesson: '/field-notes/rate-limit-429/',
  },
  'listener-leak': {
    patterns: [
      'listeners added to [Commander]',
      'listeners added to [Redis]',
      'listeners added to [Cluster]',
      'listeners added to [Queue]',
      'listeners added to [QueueEvents]',
    ],
    severity: 'warning',
    title: 'A queue or Redis client has many event listeners.',
    cause: 'This is harmless if a fixed number of queues share a client, but it is a leak if the number keeps growing.',
    fix: 'Create queues and add listeners once per process. If you expect this many, raise the limit with `setMaxListeners()`.',
    lesson: '/field-notes/max-clients/',
  },
} satisfies Record<string, KnownMessage>;
