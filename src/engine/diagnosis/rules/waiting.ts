/** How much harm a wait does, whatever its cause. docs/using/diagnosis.md gives the reasons for the thresholds. */
import { DAY, MINUTE, SECOND } from '#lib/time.ts';
import { isObserved } from '../facts/jobs.ts';
import type { ObservedQueue, QueueFacts } from '../facts/types.ts';
import { duration } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import { describeLastStart, describeLoad, describeOverdue, describeWait, formatFlow } from './evidence.ts';
import type { Finding } from './finding.ts';

/** The findings that report a wait without naming its cause. */
export const WAITING: readonly string[] = ['backlog', 'overdue', 'late-schedule'];

export const PROMPT_WAIT = 10 * SECOND;
export const LONG_WAIT = MINUTE;
export const HARMFUL_WAIT = 5 * MINUTE;
/** Even a backlog that is shrinking is worth a warning after this long. */
const VERY_LONG_WAIT = 30 * MINUTE;

/**
 * Whether the runnable jobs are known to be waiting only briefly. Slow jobs make a longer wait normal.
 * @param heldFor how much longer a limit will hold them back, in ms
 */
export function isPrompt({ runnable, keys, activity }: QueueFacts, heldFor = 0): boolean {
  if (!activity) return false;
  const { longestWait, meanRun = 0 } = activity;
  const expected = keys.active.count > 0 ? (runnable * meanRun) / keys.active.count : 0;
  return isPromptWait(Math.max(longestWait + heldFor, expected), meanRun);
}

/** Whether a wait is brief beside jobs of this run time. Both are in ms. */
export const isPromptWait = (wait: number, runTime = 0): boolean => wait <= Math.max(PROMPT_WAIT, 3.5 * runTime);

/** Whether a wait, in ms, is too long for a burst of jobs to explain. */
export function isLongWait(
  { activity }: ObservedQueue,
  wait = activity.longestWait,
  runTime = activity.meanRun,
): boolean {
  return wait >= Math.max(LONG_WAIT, 5 * (runTime ?? 0));
}

/**
 * Rates the wait of the runnable jobs. It is only a note if the input doesn’t show how long they have waited.
 * @param heldFor how much longer a limit will hold them back, in ms
 */
export function rateWait(queue: QueueFacts, heldFor = 0): Finding['severity'] {
  // Few quotas last this long, so the duration is probably a timestamp.
  if (heldFor > DAY) return 'problem';
  if (!isObserved(queue)) return heldFor >= VERY_LONG_WAIT ? 'warning' : 'note';
  const { longestWait, trend, longestRun = 0 } = queue.activity;
  const isDeep = queue.runnable >= Math.max(10, 3 * queue.keys.active.count);
  if (trend === 'growing' && isDeep && longestWait >= Math.max(HARMFUL_WAIT, 10 * longestRun)) return 'problem';
  if (trend === 'growing' && isDeep && longestWait >= PROMPT_WAIT) return 'warning';
  const isLong = isLongWait(queue);
  const isVeryLong = longestWait + heldFor >= Math.max(VERY_LONG_WAIT, 10 * longestRun);
  return isVeryLong || (trend !== 'shrinking' && (isLong || heldFor >= HARMFUL_WAIT)) ? 'warning' : 'note';
}

/** Says how long jobs have waited, and whether that is getting better or worse. */
export function describeBacklog(queue: QueueFacts): readonly (string | false)[] {
  const flow = isObserved(queue) && queue.runnable > 0 && formatFlow(queue);
  const trends = {
    growing: ', and the backlog is growing',
    shrinking: ', and the backlog is no longer growing',
    steady: '',
  };
  return [describeLoad(queue), describeWait(queue), !!flow && `${flow}${trends[queue.activity.trend ?? 'steady']}.`];
}

export function backlog(queue: ObservedQueue): Finding | undefined {
  const { keys, runnable, ready, limiter, rateLimit, activity } = queue;
  if (keys.active.count === 0 || isPrompt(queue)) return undefined;
  const isMoving = activity.trend === 'shrinking' && Number.isFinite(activity.lastFinish);
  return {
    severity: rateWait(queue),
    title:
      ready === 0
        ? 'Delayed jobs are overdue while the workers appear to be busy.'
        : activity.trend === 'growing'
          ? 'Jobs are arriving faster than the workers finish them.'
          : isMoving
            ? 'The workers are working through a backlog.'
            : 'A backlog of jobs is waiting for busy workers.',
    evidence: [
      ...describeBacklog(queue),
      describeOverdue(queue),
      runnable > ready && 'A due job stays in `delayed` until a worker asks for its next job.',
      describeLastStart(queue),
      !!activity.meanRun && `Recent jobs took ${duration(activity.meanRun)} on average.`,
      !!limiter && !rateLimit && 'The workers also have a rate limit, which holds jobs back whenever it is reached.',
    ],
    fix: `${activity.trend === 'growing' ? 'Raise' : 'Take another snapshot in a few minutes. If the backlog has grown, raise'} \`concurrency\` or add workers, after checking that the services which the handler calls can take the extra load.`,
    lesson: LESSONS.backlog,
  };
}
