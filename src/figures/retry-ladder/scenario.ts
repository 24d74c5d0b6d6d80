import { backoffDelay, type Backoff } from '#emq/backoff.ts';
import { jobKey, MAIL } from '#emq/keys.ts';
import { fireTime } from '#emq/scores.ts';
import { scoredMembers } from '#redis/index.ts';
import { oneOf, whole, type Scenario, type ActionContext, type Result } from '#replay/index.ts';
import { enqueue } from '#emq/steps/add.ts';
import { completeJob, failJob, takeJob } from '#emq/steps/attempt.ts';
import { sweep } from '#emq/steps/promote.ts';
import { hiding } from '../shared/scenarios/hiding.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { code, duration } from '#ui/words.ts';

/** The job that fails, and those that wait behind it. */
export const UNLUCKY = 'invoice';
export const OTHERS = ['digest', 'survey'] as const;
/** Includes the first run. */
export const ATTEMPTS = 3;

export const BACKOFFS = {
  none: undefined,
  fixed: { type: 'fixed', delay: 1000 },
  exponential: { type: 'exponential', delay: 1000 },
} as const satisfies Record<string, Backoff | undefined>;
export type BackoffName = keyof typeof BACKOFFS;
export const LABELS = { none: 'No backoff', fixed: 'Fixed backoff', exponential: 'Exponential backoff' } as const;
export const OUTAGE = whole(100, 4000);

export interface RetryState {
  readonly backoff: BackoffName;
  /** The priority of all three jobs; 0 is none. */
  readonly tier: number;
  /** The worker's clock, in Unix ms. */
  readonly now: number;
  /** How many attempts have failed. */
  readonly failed: number;
  /** How long the mail server is down, in ms. */
  readonly outage: number;
  readonly isFinished: boolean;
}

export type RetryActions = {
  fail: readonly [];
  step: readonly [];
  run: readonly [];
  outage: readonly [ms: number];
  pass: readonly [];
  take: readonly [];
  backoff: readonly [BackoffName];
  tier: readonly [tier: number];
};

/** Adds three jobs of one priority and takes the first. */
function begin(
  { prepare, send }: ActionContext<unknown>,
  { backoff, tier, outage }: Pick<RetryState, 'backoff' | 'tier' | 'outage'>,
): Result<RetryState> {
  prepare('DEL', MAIL.wait, MAIL.prioritized, MAIL.pc, MAIL.active, MAIL.delayed, MAIL.failed, MAIL.completed);
  prepare('HSET', jobKey(MAIL, UNLUCKY), 'priority', tier, 'atm', 0);
  for (const id of [UNLUCKY, ...OTHERS]) enqueue(prepare, MAIL, { id, tier });
  takeJob(send, MAIL);
  return {
    state: { backoff, tier, now: OPENS, failed: 0, outage, isFinished: false },
    sentence: `${code(UNLUCKY)} gets ${ATTEMPTS} attempts, and the mail server has just gone down.`,
  };
}

/** How long the job waits after a failed attempt, in ms; undefined when that was the last. */
function delayAfter(attempt: number, backoff: BackoffName): number | undefined {
  if (attempt >= ATTEMPTS) return undefined;
  const policy = BACKOFFS[backoff];
  return policy ? backoffDelay(policy, attempt, { random: () => 0 }) : 0;
}

/** When each attempt runs, in ms after the first, until one succeeds or none is left. */
export function attemptTimes(backoff: BackoffName, outage: number): number[] {
  const times = [0];
  while (times.length < ATTEMPTS && times.at(-1)! < outage)
    times.push(times.at(-1)! + delayAfter(times.length, backoff)!);
  return times;
}

function fail({ send, state }: ActionContext<RetryState>): Result<RetryState> {
  const { backoff, tier, now } = state;
  const failed = failJob(send, MAIL, { id: UNLUCKY, tier }, now, (attempt) => delayAfter(attempt, backoff));
  if (!failed) return { state, sentence: `${code(UNLUCKY)} is not active, so it cannot fail.` };
  const { attempt, delay } = failed;
  // Released links can fail an attempt at any time, so the outage stretches to cover it.
  const outage = Math.max(state.outage, now - OPENS + OUTAGE.min);
  return {
    state: { ...state, outage, failed: attempt, isFinished: delay === undefined },
    sentence: `Attempt ${attempt} of ${ATTEMPTS} failed, so ${code(UNLUCKY)} ${outcome(delay)}.`,
  };
}

function outcome(delay: number | undefined): string {
  if (delay === undefined) return 'moves to the failed set';
  return delay > 0 ? `waits ${duration(delay)} in the delayed set` : 'goes straight to the back of the queue';
}

/** Advances the clock to the job's due time and promotes it. */
function pass(context: ActionContext<RetryState>): Result<RetryState> {
  const { prepare, state } = context;
  const [head] = scoredMembers(prepare('ZRANGE', MAIL.delayed, 0, 0, 'WITHSCORES'));
  if (!head) return { state, sentence: 'The delayed set is empty.' };
  const now = fireTime(head.score);
  sweep(hiding(context, 'HGET', 'HSET'), MAIL, now);
  return {
    state: { ...state, now },
    sentence: `At ${duration(now - OPENS)}, ${code(head.member)} is due and joins the back of the queue.`,
  };
}

function take({ send, state }: ActionContext<RetryState>): Result<RetryState> {
  const taken = takeJob(send, MAIL)?.id;
  if (taken === UNLUCKY) {
    return { state, sentence: `A worker takes ${code(UNLUCKY)} for attempt ${state.failed + 1} of ${ATTEMPTS}.` };
  }
  return {
    state,
    sentence: taken
      ? `A worker takes ${code(taken)}, which was next in line.`
      : 'No job is ready, so the worker waits.',
  };
}

/** Makes the queue's next move. */
function step(context: ActionContext<RetryState>): Result<RetryState> {
  const { send, prepare, state } = context;
  if (state.isFinished) return { state, sentence: 'The job has finished. Choose a backoff to start again.' };
  if (prepare('ZCARD', MAIL.delayed) !== 0) return pass(context);
  if (!(prepare('LRANGE', MAIL.active, 0, -1) as string[]).includes(UNLUCKY)) return take(context);
  if (state.now - OPENS < state.outage) return fail(context);
  completeJob(send, MAIL, UNLUCKY, state.now);
  return {
    state: { ...state, isFinished: true },
    sentence: `The server is back, so attempt ${state.failed + 1} succeeds.`,
  };
}

function runToEnd(context: ActionContext<RetryState>): Result<RetryState> {
  let { state } = context;
  while (!state.isFinished) ({ state } = step({ ...context, state }));
  return { state, sentence: `Immediate retries all hit the outage. ${describeSurvivors(state.outage)}` };
}

function describeSurvivors(outage: number): string {
  if (lastAttempt('fixed', outage) >= outage) return 'Both backoffs outlast it.';
  return lastAttempt('exponential', outage) >= outage
    ? 'Only exponential backoff outlasts it.'
    : 'Neither backoff outlasts it.';
}

const lastAttempt = (backoff: BackoffName, outage: number): number => attemptTimes(backoff, outage).at(-1)!;

/** A job that retries during an outage until it succeeds or runs out of attempts. */
export const retryLadder: Scenario<RetryState, RetryActions> = {
  id: 'retry-ladder',
  watch: () => [MAIL.wait, MAIL.prioritized, MAIL.pc, MAIL.active, MAIL.delayed, MAIL.failed, MAIL.completed],
  now: ({ now }) => now,
  start: (context) => begin(context, { backoff: 'none', tier: 1, outage: 2500 }),
  actions: {
    fail: { params: [], run: fail },
    pass: { params: [], run: pass },
    take: { params: [], run: take },
    step: { params: [], run: step },
    run: { params: [], run: runToEnd },
    outage: {
      params: [OUTAGE],
      continuous: true,
      run: (context, outage) => runToEnd({ ...context, state: begin(context, { ...context.state, outage }).state }),
    },
    backoff: { params: [oneOf(LABELS)], run: (context, backoff) => begin(context, { ...context.state, backoff }) },
    tier: { params: [whole(0, 4)], run: (context, tier) => begin(context, { ...context.state, tier }) },
  },
  goals: [
    {
      name: 'fixed-wins',
      text: 'Make the fixed backoff deliver the email first.',
      isReached: ({ state: { outage } }) =>
        lastAttempt('fixed', outage) >= outage && lastAttempt('fixed', outage) < lastAttempt('exponential', outage),
    },
    {
      name: 'delayed',
      text: 'Select a backoff and still lose the job.',
      isReached: ({ state, keys }) => keys.sortedSet(MAIL.failed).length > 0 && state.now > OPENS,
    },
  ],
};
