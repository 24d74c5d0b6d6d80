import { addDelayed, failJob, jobKey, MAIL } from '#engine/queue/index.ts';
import { whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import type { Send } from '#engine/redis/index.ts';
import { formatTime } from '#lib/time.ts';
import { code } from '#lib/words.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { describePosition } from '../shared/scenarios/position.ts';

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
  /** The worker works out the backoff before it moves the job. */
  readonly phase: 'running' | 'failed' | 'backing-off' | 'delayed';
}

export type DelayedActions = {
  fail: readonly [];
  time: readonly [seconds: number];
  backoff: readonly [seconds: number];
};

export const timeAt = (seconds: number): string => formatTime(OPENS + seconds * 1000);

function resetQueue(send: Send): void {
  send('DEL', MAIL.active, MAIL.delayed, jobKey(MAIL, JOB));
  send('LPUSH', MAIL.active, JOB);
  for (const [id, seconds] of Object.entries(SCHEDULED)) addDelayed(send, MAIL, { id, due: OPENS + seconds * 1000 });
}

/** Replays the first failure with new settings. */
function fail(
  { prepare, send, moment, state: previous }: ActionContext<DelayedState>,
  changes: Partial<DelayedState>,
): Result<DelayedState> {
  const state = { ...previous, ...changes };
  const { failsAt, backoff } = state;
  resetQueue(prepare);
  send('LRANGE', MAIL.active, 0, -1);
  moment({ state: { ...state, phase: 'running' }, sentence: `The worker runs ${code(JOB)}.`, time: 0, ms: 1400 });
  moment({
    state: { ...state, phase: 'failed' },
    sentence: `At ${timeAt(failsAt)}, the attempt fails.`,
    time: failsAt,
  });
  moment({
    state: { ...state, phase: 'backing-off' },
    sentence: `The ${backoff} s backoff starts from the failure, so the retry is due at ${timeAt(failsAt + backoff)}.`,
  });
  failJob(send, MAIL, { id: JOB, tier: 0 }, OPENS + failsAt * 1000, () => backoff * 1000);
  return {
    state: { ...state, phase: 'delayed' },
    sentence: `${code(JOB)} is now an ordinary delayed job, due ${backoff} s after it failed. It is ${describePosition(prepare, MAIL.delayed, JOB)}.`,
    time: failsAt,
  };
}

/** A failed job joins the jobs that are already in the delayed set. */
export const retryDelayed: Scenario<DelayedState, DelayedActions> = {
  id: 'retry-delayed',
  watch: () => [MAIL.active, MAIL.delayed],
  start({ prepare, send }) {
    resetQueue(prepare);
    send('ZRANGE', MAIL.delayed, 0, -1);
    return {
      state: { failsAt: 18, backoff: 20, phase: 'running' },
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
      text: 'Keep the 20 s backoff, and fail early enough to be due first.',
      isReached: ({ state, keys }) => state.backoff === 20 && keys.sortedSet(MAIL.delayed)[0]?.member === JOB,
    },
    {
      name: 'last',
      text: 'Make `invoice` due last, with a backoff under 30 s.',
      isReached: ({ state, keys }) => state.backoff < 30 && keys.sortedSet(MAIL.delayed).at(-1)?.member === JOB,
    },
  ],
};
