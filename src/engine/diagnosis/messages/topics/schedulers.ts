import { END_SCHEDULE, RECREATE_SCHEDULER } from '../../advice.ts';
import { LESSONS } from '../../lessons.ts';
import type { KnownMessage } from '../known-message.ts';

export const SCHEDULERS = {
  'schedule-option': {
    patterns: [
      'Both … options are defined for this repeatable job',
      'Either .pattern or .every options must be defined',
      'End date must be greater than current timestamp',
    ],
    severity: 'problem',
    title: 'A schedule has invalid options.',
    cause:
      'A schedule needs either a cron pattern or `every`, but not both. It can’t end in the past or combine `immediately` with `startDate`.',
    fix: 'Correct the options named in the error.',
    lesson: '/r4-02/cron-or-interval/',
  },
  'schedule-immediately': {
    patterns: ['Using option immediately with every does not affect'],
    severity: 'note',
    title: 'The `immediately` option has no effect with `every`.',
    cause: 'A new interval schedule already runs its first job immediately.',
    fix: 'Remove `immediately` to silence the warning.',
    lesson: '/r4-02/cron-or-interval/',
  },
  'legacy-schedule': {
    patterns: ['Legacy repeatable job metadata is not supported'],
    severity: 'problem',
    title: 'A repeatable job uses a format that BullMQ 6 doesn’t support.',
    cause: 'The worker can’t schedule the next job, so the schedule stops.',
    fix: 'List the old schedules with `getRepeatableJobs()` in BullMQ 5, or with `ZRANGE bull:<queue>:repeat 0 -1` if you have already upgraded. Read the linked note before you migrate them, because a schedule that exists in both formats can run twice.',
    lesson: '/field-notes/stop-after-an-upgrade/',
  },
  'schedule-collision': {
    patterns: ['Cannot create job scheduler iteration'],
    severity: 'problem',
    title: 'A scheduler couldn’t create its next job.',
    cause:
      'A scheduled job’s id contains its due time, and a job with that id already exists. For example, removing a job with `ZREM` leaves its hash behind.',
    fix: `Check whether the scheduler still has a pending run. ${RECREATE_SCHEDULER}`,
    lesson: LESSONS.lostSchedule,
  },
  'schedule-not-continued': {
    patterns: ['Failed to add repeatable job for next iteration'],
    severity: 'problem',
    title: 'A worker couldn’t create a schedule’s next job.',
    cause: 'The next job is only created when the previous one starts, so the schedule may have stopped.',
    fix: `Fix the cause given at the end of the error. ${RECREATE_SCHEDULER}`,
    lesson: LESSONS.recreateScheduler,
  },
  'scheduled-job-removal': {
    patterns: [
      'Job … belongs to a job scheduler and cannot be removed directly',
      'belongs to a job scheduler and cannot be removed',
    ],
    severity: 'warning',
    title: 'A scheduler’s next job can’t be removed on its own.',
    cause: 'Removing that job would silently stop the schedule.',
    fix: `Skip jobs that have a \`repeatJobKey\` when you clean up. ${END_SCHEDULE}`,
    lesson: LESSONS.removeScheduler,
  },
} satisfies Record<string, KnownMessage>;
