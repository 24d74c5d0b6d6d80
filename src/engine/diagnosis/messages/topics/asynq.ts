import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const ASYNQ = {
  'asynq-task-missing': {
    patterns: ['recoverer: could not …NOT FOUND'],
    severity: 'warning',
    title: 'An asynq server couldn’t recover a task whose lease had expired.',
    cause:
      'The task was no longer listed as active. Another server may have recovered it first, or keys may have been deleted or evicted.',
    fix: 'If the warning repeats, compare the queue’s `lease` and `active` keys, and check that the eviction policy is `noeviction`.',
    lesson: LESSONS.otherSystems,
  },
  'asynq-lease-expired': {
    patterns: ['asynq: task lease expired'],
    severity: 'problem',
    title: 'The lease on an asynq task expired.',
    cause: 'Its worker stopped renewing the lease, usually because it crashed or lost its connection to Redis.',
    fix: 'Look for restarts and Redis errors in the worker’s log, and make the task safe to repeat.',
    lesson: LESSONS.otherSystems,
  },
} satisfies Record<string, KnownMessage>;
