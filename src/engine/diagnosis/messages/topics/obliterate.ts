import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const OBLITERATE = {
  'obliterate-active': {
    patterns: ['Cannot obliterate queue with active jobs'],
    severity: 'problem',
    title: '`obliterate()` failed and left the queue paused.',
    cause: 'It pauses the queue first, and then refuses to continue if any jobs are active.',
    fix: 'To keep using the queue, call `queue.resume()`. If both `wait` and `paused` hold jobs, resume from BullMQ 6, because older versions overwrite `wait`. To delete the queue and all its jobs, wait for the active ones to finish and call `obliterate()` again. If any of those jobs has a parent in another queue, that parent then runs without it.',
    lesson: LESSONS.paused,
  },
  'obliterate-resumed': {
    patterns: ['Cannot obliterate non-paused queue'],
    severity: 'warning',
    title: '`obliterate()` stopped because the queue was no longer paused.',
    cause: 'Another client probably resumed or obliterated the queue at the same time.',
    fix: 'Look for another process that uses this queue, or for a call that isn’t awaited.',
    lesson: LESSONS.paused,
  },
} satisfies Record<string, KnownMessage>;
