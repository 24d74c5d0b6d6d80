import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const RQ = {
  'rq-fork-crash': {
    patterns: ['in progress in another thread when fork() was called'],
    severity: 'problem',
    title: 'A forked process crashed on macOS.',
    cause: 'Some macOS libraries are unsafe to use after `fork()`, and RQ forks a process for every job.',
    fix: 'For local development, start the worker with `OBJC_DISABLE_INITIALIZE_FORK_SAFETY=YES`.',
    lesson: LESSONS.otherSystems,
  },
  'rq-timeout': {
    patterns: ['Task exceeded maximum timeout value', 'Job exceeded maximum timeout value'],
    severity: 'problem',
    title: 'An RQ job exceeded its timeout.',
    cause: 'By default, RQ stops a job after 180 seconds.',
    fix: 'Pass a larger `job_timeout` to `enqueue()`, or look for a call that hangs.',
    lesson: LESSONS.otherSystems,
  },
  'rq-horse-killed': {
    patterns: ['Killed horse pid #'],
    severity: 'problem',
    title: 'An RQ worker killed the process that was running a job.',
    cause:
      'It does this when a job keeps running past its timeout, when someone stops the job, or during a forced shutdown.',
    fix: 'Compare the job’s duration with its `job_timeout`, and look for a call that hangs.',
    lesson: LESSONS.otherSystems,
  },
  'rq-horse-died': {
    patterns: ['Work-horse…terminated unexpectedly'],
    severity: 'problem',
    title: 'The process running an RQ job ended unexpectedly.',
    cause: 'Signal 9 often means that it ran out of memory, while signals 6 and 11 point to a crash in native code.',
    fix: 'Check the preceding lines of the worker’s log, its memory limit and the job’s timeout.',
    lesson: LESSONS.otherSystems,
  },
  'rq-abandoned': {
    patterns: ['due to AbandonedJobError'],
    severity: 'problem',
    title: 'RQ marked a job as abandoned.',
    cause:
      'The job’s heartbeat expired, usually because its worker was killed. If the log also shows `Job OK` for this job, it did finish, and only its registry entry was left behind.',
    fix: 'Check whether the job finished, and whether a deploy gives workers enough time to stop.',
    lesson: LESSONS.otherSystems,
  },
} satisfies Record<string, KnownMessage>;
