import { press, type Gesture } from '../testing/contract.ts';
import type { WalkthroughName } from './walkthroughs/index.ts';

export const gestures: readonly Gesture[] = [
  press('Next stop'),
  (figure) => figure.getByRole('button', { name: /^Stop 3/ }).click(),
  press('Finish'),
];

/** Link text that solves each walkthrough’s challenge. */
export const solutions: Readonly<Record<WalkthroughName, string>> = {
  addJobScheduler: '1.job-60000.at-99-0-0',
  addPrioritizedJob: '1.job-4-1706648400000.at-99-0-0',
  moveToActive: '1.job-3-0-1706648400000.at-99-0-0',
  promoteDelayedJobs: '1.job-1-2001-1706648398000.at-99-0-0',
  getNextDelayedTimestamp: '1.job-0-1706648400000',
  moveToDelayed: '1.job-60000-1',
  retryJob: '1.job-0.at-99-0-0',
  promote: '1.job-1-0.at-99-0-0',
  updateJobScheduler: '1.job-200000.at-99-0-0',
  'no-priority-first': '1.job-1.at-99-0-0',
  'to-the-back-of-its-tier': '1.at-2-0-0',
  'rate-limited-tie': '1.at-3-0-1',
  'stalled-jumps': '1.job-2097151',
  'promote-jobs-forgets': '1.job-0.at-99-0-0',
  'tier-past-2-21': '1.job-2097151',
  'counter-wrap': '1.job-4294967296',
  'equal-scores': '1.at-0-2-6',
  'ten-before-nine': '1.job-1-2.at-99-0-0',
  'the-4097th': '1.job-10',
  'nobody-fires': '1.job-5000-1000.at-99-0-0',
  'the-workers-clock': '1.job-30000-29999.at-99-0-0',
  'atomic-not-rollback': '1.job-5',
  'score-says-when': '1.job-5000-0',
  'changed-delay': '1.job-300000-3000000',
  'hash-gone': '1.at-3-2-0',
  'lost-cron-run': '1.job-3599999.at-99-0-0',
  'old-offset': '1.job-60.at-99-0-0',
  'changed-interval': '1.job-60000.at-99-0-0',
  'interval-as-text': '1.job-0.at-99-0-0',
  'paused-duplicates': '1.job-59999.at-99-0-0',
  'limit-begins-anew': '1.at-3-0-0',
  'zrem-kills-schedule': '1.at-99-0-0',
  'keys-in-another-order': '1.job-0.at-99-0-0',
  'idle-server-late': '1.job-0.at-99-0-0',
  'after-2039': '1.job-_2d101-_2d100',
};
