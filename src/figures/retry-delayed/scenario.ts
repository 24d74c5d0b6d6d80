import { jobKey, MAIL } from '#emq/keys.ts';
import { addDelayed } from '#emq/steps/add.ts';
import { failJob } from '#emq/steps/attempt.ts';
import { whole, type ActionContext, type Result, type Scenario } from '#replay/index.ts';
import type { Send } from '#redis/index.ts';
import { clockTime, code } from '#ui/words.ts';
import { OPENS } from '../shared/data/jobs.ts';

export const JOB = 'invoice';
export const FAILURE = whole(1, 24);
export const BACKOFF = whole(1, 36);
/** Jobs that were added with a delay, in seconds. */
const SCHEDULED = { digest: 25, report: 50 };

export interface DelayedState {
  /** In seconds after the attempt started. */
  readonly failsAt: number;
  /** In seconds. */
  readonly backoff: number;
}

export type DelayedActions = {
  fail: readonly [];
  time: readonly [seconds: number];
  backoff: readonly [seconds: number];
};

export const timeAt = (seconds: number): string => clockTime(OPENS + seconds * 1000);

function resetQueue(send: Send): void {
  send('DEL', MAIL.active, MAIL.delayed, jobKey(MAIL, JOB));
  send('LPUSH', MAIL.active, JOB);
  for (const [id, seconds] of Object.entries(SCHEDULED)) addDelayed(send, MAIL, { id, due: OPENS + seconds * 1000 });
}

/** Replays the first failure with new settings. */
function fail(
  { prepare, send, state: previous }: ActionContext<DelayedState>,
  changes: Partial<DelayedState>,
): Result<DelayedState> {
  const state = { ...previous, ...changes };
  const { failsAt, backoff } = state;
  resetQueue(prepare);
  failJob(send, MAIL, { id: JOB, tier: 0 }, OPENS + failsAt * 1000, () => backoff * 1000);
  return { state, sentence: `${code(JOB)} is now an ordinary delayed job, due ${backoff} s after it failed.` };
}

/** A failed job joins the jobs that are already in the delayed set. */
export const retryDelayed: Scenario<DelayedState, DelayedActions> = {
  id: 'retry-delayed',
  watch: () => [MAIL.active, MAIL.delayed],
  start({ prepare, send }) {
    resetQueue(prepare);
    send('ZRANGE', MAIL.delayed, 0, -1);
    return {
      state: { failsAt: 18, backoff: 20 },
      sentence: `${code(JOB)} is running. Two other jobs are scheduled for later.`,
    };
  },
  actions: {
    fail: { params: [], run: (context) => fail(context, {}) },
    time: { params: [FAILURE], continuous: true, run: (context, failsAt) => fail(context, { failsAt }) },
    backoff: { params: [BACKOFF], continuous: true, run: (context, backoff) => fail(context, { backoff }) },
  },
  goals: [
    {
      name: 'first',
      text: 'Put `invoice` first with a 20 s backoff.',
      isReached: ({ state, keys }) => state.backoff === 20 && keys.sortedSet(MAIL.delayed)[0]?.member === JOB,
    },
    {
      name: 'last',
      text: 'Put `invoice` last with a backoff under 30 s.',
      isReached: ({ state, keys }) => state.backoff < 30 && keys.sortedSet(MAIL.delayed).at(-1)?.member === JOB,
    },
  ],
};
