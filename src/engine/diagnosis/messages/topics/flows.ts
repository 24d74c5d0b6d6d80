import { RETRY_JOBS } from '../../advice.ts';
import type { KnownMessage } from '../known-message.ts';
import { LESSONS } from '../../lessons.ts';

export const FLOWS = {
  'parent-missing': {
    patterns: ['Missing key for parent job …'],
    severity: 'problem',
    title: 'A job’s parent doesn’t exist.',
    cause: 'The parent was removed, or the child has the wrong id or queue for it.',
    fix: 'Check `parent.id`, and that `parent.queue` includes the prefix, as in `bull:mail`.',
    lesson: LESSONS.evicted,
  },
  'parent-replaced': {
    patterns: ['The parent job … cannot be replaced'],
    severity: 'problem',
    title: 'A child job already belongs to another parent.',
    cause: 'A job with the same id exists, and a job can only have one parent.',
    fix: 'Give each flow’s children their own ids.',
    lesson: '/field-notes/same-jobid/',
  },
  'children-pending': {
    patterns: ['Job … has pending dependencies'],
    severity: 'problem',
    title: 'A parent job tried to complete before its children.',
    cause: 'BullMQ doesn’t complete a job while it has unfinished children.',
    fix: 'Call `job.moveToWaitingChildren(token)`, and throw a `WaitingChildrenError` if it returns true.',
    lesson: LESSONS.lifecycle,
  },
  'child-failed': {
    patterns: [
      'Cannot complete job … because it has at least one failed child',
      '^child …:… failed',
      'Error: child …:… failed',
    ],
    severity: 'problem',
    title: 'A parent job couldn’t complete because a child failed.',
    cause: 'With `failParentOnFailure`, a child’s failure also fails its parent.',
    fix: `The error names only one child, so check them all with \`job.getDependencies()\`, and fix each cause. ${RETRY_JOBS}`,
    lesson: LESSONS.retryInFlow,
  },
} satisfies Record<string, KnownMessage>;
