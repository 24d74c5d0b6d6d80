import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const OBLITERATE = {
  'obliterate-active': {
    patterns: ['Cannot obliterate queue with active jobs'],
    severity: 'problem',
    title: '`obliterate()` failed and left the queue paused.',
    cause: 'It pauses the queue first, and then refuses to continue if any jobs are active.',
    fix: 'Call `queue.resume()` to keep using the queue. To delete it, wait for the active jobs to finish and try again.',
    lesson: LESSONS.paused,
  },
  'obliterate-resumed': {
    patterns: ['Cannot obliterate non-paused queue'],
    severity: 'warning',
    title: '`obliterate()` stopped because the queue was no longer paused.',
    cause: 'Another client probably resumed or obliterated the queue at the same time.',
    fix: 'Call `obliterate()` from one process, and await it before using the queue again.',
    lesson: LESSONS.paused,
  },
} satisfies Record<string, KnownMessage>;
