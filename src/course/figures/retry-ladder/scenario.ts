import { formatDuration } from '#lib/time.ts';
import { completeJob, enqueue, failJob, fireTime, jobKey, MAIL, sweep, takeJob } from '#engine/queue/index.ts';
import { scoredMembers } from '#engine/redis/index.ts';
import { oneOf, whole, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';
import { hiding } from '../shared/scenarios/hiding.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { ATTEMPTS, delayAfter, LABELS, lastAttempt, NAMES, UNLUCKY, type BackoffName } from './attempts.ts';
import { endOfRace, madeBy, raceEvents, type Made } from './race.ts';
import { runSideQueues } from './side-queues.ts';

/** The jobs that wait behind the one that fails. */
export const OTHERS = ['digest', 'survey'] as const;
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
  /** Set while the figure compares all three backoffs, instead of showing the queue under one. */
  readonly made?: Made | undefined;
}

export function attemptsMade({ failed, isFinished }: RetryState): number {
  return isFinished ? Math.min(failed + 1, ATTEMPTS) : failed;
}

export type RetryActions = {
  fail: readonly [];
  step: readonly [];
  run: readonly [];
  race: readonly [];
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
  return delay > 0 ? `waits ${formatDuration(delay)} in the delayed set` : 'goes straight to the back of the queue';
}

/** Advances the clock to the job's due time and promotes it. */
function pass(context: ActionContext<RetryState>): Result<RetryState> {
  const { send, state } = context;
  const [head] = scoredMembers(send('ZRANGE', MAIL.delayed, 0, 0, 'WITHSCORES'));
  if (!head) return { state, sentence: 'The delayed set is empty.' };
  const now = fireTime(head.score);
  sweep(hiding(context, 'HGET', 'HSET'), MAIL, now);
  return {
    state: { ...state, now },
    sentence: `At ${formatDuration(now - OPENS)}, ${code(head.member)} is due and joins the back of the queue.`,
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
  if (state.isFinished) {
    send('ZRANGE', state.failed < ATTEMPTS ? MAIL.completed : MAIL.failed, 0, -1);
    return { state, sentence: 'The job has finished. Choose a backoff to start again.' };
  }
  if (prepare('ZCARD', MAIL.delayed) !== 0) return pass(context);
  if (!(prepare('LRANGE', MAIL.active, 0, -1) as string[]).includes(UNLUCKY)) return take(context);
  if (state.now - OPENS < state.outage) return fail(context);
  completeJob(send, MAIL, UNLUCKY, state.now);
  return {
    state: { ...state, isFinished: true },
    sentence: `The server is back, so attempt ${state.failed + 1} succeeds.`,
  };
}

/** Plays the rest of the outage under every backoff. The watched keys follow the selected one. */
function runToEnd(context: ActionContext<RetryState>): Result<RetryState> {
  let { state } = context;
  let before = madeBy(-1, state.outage);
  for (const { made, ...event } of raceEvents(state.outage)) {
    if (made[state.backoff] < attemptsMade(state)) continue;
    while (!state.isFinished && attemptsMade(state) < made[state.backoff]) ({ state } = step({ ...context, state }));
    runSideQueues(context, before, made);
    before = made;
    context.moment({ ...event, state: { ...state, made } });
  }
  while (!state.isFinished) ({ state } = step({ ...context, state }));
  const time = endOfRace(state.outage);
  const made = madeBy(time, state.outage);
  runSideQueues(context, before, made);
  return {
    state: { ...state, made },
    sentence: `Immediate retries all hit the outage. ${describeSurvivors(state.outage)}`,
    time,
  };
}

function runFromStart(context: ActionContext<RetryState>, changes: Partial<RetryState>): Result<RetryState> {
  return runToEnd({ ...context, state: begin(context, { ...context.state, ...changes }).state });
}

/** Shows the queue after one of its moves. */
function inQueue({ state, sentence }: Result<RetryState>): Result<RetryState> {
  return { state: { ...state, made: undefined }, sentence, time: state.now - OPENS };
}

function describeSurvivors(outage: number): string {
  if (lastAttempt('fixed', outage) >= outage) return 'Both backoffs outlast it.';
  return lastAttempt('exponential', outage) >= outage
    ? 'Only exponential backoff outlasts it.'
    : 'Neither backoff outlasts it.';
}

/** A job that retries during an outage until it succeeds or runs out of attempts. */
export const retryLadder: Scenario<RetryState, RetryActions> = {
  id: 'retry-ladder',
  watch: () => [MAIL.wait, MAIL.prioritized, MAIL.pc, MAIL.active, MAIL.delayed, MAIL.failed, MAIL.completed],
  now: ({ now }) => now,
  start(context) {
    const { state, sentence } = begin(context, { backoff: 'none', tier: 1, outage: 2500 });
    return { state: { ...state, made: madeBy(-1, state.outage) }, sentence };
  },
  actions: {
    fail: { params: [], run: (context) => inQueue(fail(context)) },
    pass: { params: [], run: (context) => inQueue(pass(context)) },
    take: { params: [], run: (context) => inQueue(take(context)) },
    step: { params: [], run: (context) => inQueue(step(context)) },
    run: { params: [], run: runToEnd },
    race: { params: [], run: (context) => runFromStart(context, {}) },
    outage: { params: [OUTAGE], continuous: true, run: (context, outage) => runFromStart(context, { outage }) },
    backoff: { params: [oneOf(LABELS)], run: (context, backoff) => begin(context, { ...context.state, backoff }) },
    tier: { params: [whole(0, 4)], run: (context, tier) => begin(context, { ...context.state, tier }) },
  },
  goals: [
    {
      name: 'fixed-wins',
      text: 'Shorten the outage until fixed backoff beats exponential.',
      isReached: ({ state: { outage } }) =>
        lastAttempt('fixed', outage) >= outage && lastAttempt('fixed', outage) < lastAttempt('exponential', outage),
    },
    {
      name: 'delayed',
      text: 'Lengthen the outage until all three lose the email.',
      isReached: ({ state: { isFinished, outage } }) =>
        isFinished && NAMES.every((name) => lastAttempt(name, outage) < outage),
    },
  ],
};
