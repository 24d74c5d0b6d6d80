/** Reads the `to-N` of older links, which counted the steps that BullMQ 6.7.0's scripts took. Upgrades change nothing here. */
import type { Tour } from './place.ts';
import { positionAfter, type ScriptRun } from './run-script.ts';
import type { WalkthroughName } from './walkthroughs/index.ts';

/** The step at which each stop was then, with the default inputs and without the step that `skipRemovedStep` skips. */
export const NUMBERED_STOPS: Readonly<Partial<Record<WalkthroughName, readonly number[]>>> = {
  addJobScheduler: [44, 56, 90, 104, 168],
  addPrioritizedJob: [70, 80, 80, 82, 88],
  moveToActive: [25, 34, 38, 40, 57],
  promoteDelayedJobs: [25, 27, 32, 42, 73],
  getNextDelayedTimestamp: [25, 34, 38, 43, 48],
  moveToDelayed: [26, 40, 46, 58, 70],
  retryJob: [18, 25, 37, 48, 61, 71],
  promote: [8, 10, 23, 31],
  updateJobScheduler: [28, 44, 45, 65, 113],
  'no-priority-first': [25, 34, 51],
  'to-the-back-of-its-tier': [25, 36, 47, 59],
  'rate-limited-tie': [15, 22, 31, 41],
  'stalled-jumps': [31, 39, 63],
  'promote-jobs-forgets': [15, 36, 47],
  'tier-past-2-21': [26, 32, 32, 39],
  'counter-wrap': [70, 80, 80, 88],
  'equal-scores': [25, 29, 33],
  'ten-before-nine': [34, 38, 57],
  'the-4097th': [68, 76, 94],
  'nobody-fires': [25, 27, 32, 63],
  'the-workers-clock': [25, 27, 32, 63],
  'atomic-not-rollback': [25, 27, 32, 33],
  'score-says-when': [40, 46, 53, 70],
  'changed-delay': [13, 18, 20, 21, 36],
  'hash-gone': [25, 34, 42, 51],
  'lost-cron-run': [44, 75, 88, 152],
  'old-offset': [28, 45, 63, 111],
  'changed-interval': [44, 56, 93, 106, 162],
  'interval-as-text': [44, 56, 93, 106, 162],
  'paused-duplicates': [44, 82, 95, 147],
  'limit-begins-anew': [44, 94, 114, 115, 150],
  'zrem-kills-schedule': [44, 79, 97, 159],
  'keys-in-another-order': [8, 14],
  'idle-server-late': [25, 27, 46, 63],
  'after-2039': [68, 76, 94],
};

/** Removing a job took one more step after reading its parent. The inputs decide whether and when a script does that. */
function skipRemovedStep(run: ScriptRun, step: number): number {
  const read = run.trace.commands.findIndex(({ words }) => words[0] === 'HGET' && words[2] === 'parentKey');
  return read !== -1 && step > positionAfter(run, read) ? step - 1 : step;
}

/**
 * Returns today's position for a numbered step, by shifting it as far as the stop before it has moved.
 * @param defaultStops today's stops, with the default inputs
 */
export function renumber(name: WalkthroughName, run: ScriptRun, step: number, defaultStops: Tour['stops']): number {
  const numbered = NUMBERED_STOPS[name] ?? [];
  const position = skipRemovedStep(run, step);
  const index = numbered.findLastIndex((stop) => stop <= position);
  return index === -1 ? position : position - numbered[index]! + defaultStops[index]!.position;
}
