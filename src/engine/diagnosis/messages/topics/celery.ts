import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const CELERY = {
  'celery-broker-lost': {
    patterns: ['Connection to broker lost. Trying to re-establish'],
    severity: 'problem',
    title: 'A Celery worker lost its connection to the broker.',
    cause:
      'It reconnects automatically, but a bug in Kombu before version 5.4 can then stop it from taking tasks from Redis.',
    fix: 'If the worker stays idle, restart it and upgrade Celery and Kombu. Also check for a broker restart or an idle timeout.',
    lesson: LESSONS.otherSystems,
  },
  'celery-unregistered': {
    patterns: ['Received unregistered task of type', 'celery.exceptions.NotRegistered'],
    severity: 'problem',
    title: 'A Celery worker didn’t recognise a task’s name.',
    cause:
      'It hasn’t imported the task, is running old code or shares its queue with another app. It discards such tasks.',
    fix: 'Check that the task’s module is in `include`, and that every worker on this queue runs the current code.',
    lesson: LESSONS.otherSystems,
  },
  'celery-worker-lost': {
    patterns: ['Worker exited prematurely: …'],
    severity: 'problem',
    title: 'The process running a Celery task ended unexpectedly.',
    cause:
      '`SIGTERM` usually comes from a deploy, `SIGKILL` from a memory limit, and `SIGSEGV` from a crash in native code.',
    fix: 'Send shutdown signals only to the main process, and check the memory limit. Also check `task_acks_late` and `task_reject_on_worker_lost`, which decide what happens to an interrupted task.',
    lesson: LESSONS.otherSystems,
  },
  'celery-time-limit': {
    patterns: ['Hard time limit (…) exceeded', 'Soft time limit (…) exceeded'],
    severity: 'problem',
    title: 'A Celery task exceeded its time limit.',
    cause: 'A soft limit raises an exception in the task, and a hard limit kills its process.',
    fix: 'Look for a call that hangs, or raise `soft_time_limit` and `time_limit`.',
    lesson: LESSONS.otherSystems,
  },
  'celery-received': {
    patterns: ['MainProcess] Task …] received', 'MainProcess] Received task:'],
    severity: 'note',
    title: 'A Celery worker received a task.',
    cause:
      'A received task may still have to wait for its ETA or a free process. If the same id is received again, the task was retried or redelivered.',
    fix: 'If an id repeats about once an hour, raise `visibility_timeout` above your longest delay and running time.',
    lesson: '/field-notes/#celery',
  },
} satisfies Record<string, KnownMessage>;
