import type { KnownMessage } from '../known-message.ts';

export const JOB_OPTIONS = {
  'queue-name': {
    patterns: ['Queue name cannot contain :', 'Queue name must be provided'],
    severity: 'problem',
    title: 'BullMQ rejected the queue’s name.',
    cause: 'The name is part of every key, so it can’t be empty or contain a colon.',
    fix: 'Use a name such as `mail-eu`, and put any namespace in the `prefix` option.',
    lesson: '/basics/#scripts-and-key-names',
  },
  'job-id': {
    patterns: [
      'Custom Id cannot be integers',
      'Custom Ids cannot be integers',
      'Custom Id cannot contain :',
      'Custom Ids cannot contain :',
      'Custom Id cannot be a reserved name',
      "JobId cannot be '0'",
    ],
    severity: 'problem',
    title: 'BullMQ rejected a custom job id.',
    cause:
      'An id that is an integer, contains a colon or names one of the queue’s keys, such as `failed`, could clash with BullMQ’s own ids and keys.',
    fix: 'Use an id such as `order-42`.',
    lesson: '/field-notes/custom-id/',
  },
  priority: {
    patterns: ['Priority should be between 0 and …', 'Priority should not be float'],
    severity: 'problem',
    title: 'BullMQ rejected a job’s priority.',
    cause: 'The priority shares a score with a counter, so it has to be a whole number in a limited range.',
    fix: 'Use an integer from 1 to 2,097,151. Lower numbers run first.',
    lesson: '/r4-03/packing-two-keys/#the-maximum-priority-is-2097151',
  },
  jitter: {
    patterns: ['Jitter should be between 0 and 1'],
    severity: 'problem',
    title: 'BullMQ rejected a job’s jitter.',
    cause: 'Jitter is a fraction of the delay, not a number of milliseconds.',
    fix: 'Use a value from 0 to 1, such as `jitter: 0.5`.',
    lesson: '/r4-04/jitter-and-the-herd/',
  },
  'option-not-finite': {
    patterns: ['Cannot serialise number: must not be NaN'],
    severity: 'problem',
    title: 'A job option, such as `delay`, was probably `NaN` or `Infinity`.',
    cause:
      'A Lua script couldn’t write a number as JSON. In BullMQ, this means that the job wasn’t added. `NaN` often comes from a missing environment variable or an invalid date.',
    fix: 'Check `delay`, `priority`, `attempts` and the other numeric options with `Number.isFinite()`, correct the value and add the job again. The failed call can still claim a deduplication id, so if `queue.getDeduplicationJobId(id)` names a job that doesn’t exist, call `queue.removeDeduplicationKey(id)` first.',
    lesson: '/cheat-sheet/#bullmq-options-and-calls',
  },
  'job-too-large': {
    patterns: ['The size of job … exceeds the limit', 'ERR max request size exceeded'],
    severity: 'problem',
    title: 'A job or request was too large.',
    cause: 'It exceeded the job’s `sizeLimit` or your provider’s limit for one request.',
    fix: 'Put only an id in the job and let the handler load the rest. Split large calls to `addBulk()` into batches.',
    lesson: '/field-notes/million-scheduled/',
  },
  'deduplication-option': {
    patterns: [
      'Deduplication id must be provided',
      'Debounce option has been removed',
      'Deduplication and parent options cannot',
      'Deduplication options cannot be used on flow',
      'deduplication cannot be used on flow',
    ],
    severity: 'problem',
    title: 'BullMQ rejected a job’s deduplication options.',
    cause: 'The `deduplication` option replaces `debounce`. It needs an id, and its use in flows is restricted.',
    fix: 'Pass `deduplication: { id }`, or use a `jobId` for a job in a flow.',
    lesson: '/field-notes/deduplication/',
  },
} satisfies Record<string, KnownMessage>;
