import { addDelayed, completeJob, enqueue, failJob, jobKey, MAIL, sweep, takeJob } from '#engine/queue/index.ts';
import { oneOf, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code } from '#lib/words.ts';
import { hiding } from '../shared/scenarios/hiding.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { findJob, JOB_STATES, type JobState } from './job-states.ts';

export const JOB_ID = 'report';
export const OPTIONS = ['delay', 'priority'] as const;
export const ATTEMPTS = 2;
/** Both the delay and the backoff, in ms. */
export const DELAY = 5000;

type Option = (typeof OPTIONS)[number];

export interface LifecycleState {
  readonly options: Readonly<Record<Option, boolean>>;
  /** In Unix ms. */
  readonly now: number;
  /** The states that the job has been in, ending with the current one. */
  readonly visited: readonly JobState[];
}

export type LifecycleActions = {
  toggle: readonly [option: Option];
  next: readonly [];
  throw: readonly [];
};

type Context = ActionContext<LifecycleState>;

const KEYS = JOB_STATES.map((name) => MAIL[name]);

/** Reads where the commands left the job, and extends its route. */
function recordMove({ prepare, state }: Context, describe: (key: string) => string): Result<LifecycleState> {
  const current = findJob(prepare, JOB_ID)!;
  return { state: { ...state, visited: [...state.visited, current] }, sentence: describe(code(current)) };
}

function restart(context: ActionContext<unknown>, options: LifecycleState['options']): Result<LifecycleState> {
  const tier = Number(options.priority);
  context.prepare('DEL', ...KEYS, MAIL.pc, jobKey(MAIL, JOB_ID));
  context.prepare('HSET', jobKey(MAIL, JOB_ID), 'priority', tier);
  if (options.delay) addDelayed(context.send, MAIL, { id: JOB_ID, due: OPENS + DELAY });
  else enqueue(context.send, MAIL, { id: JOB_ID, tier });
  const chosen = OPTIONS.filter((option) => options[option]).map((option) => `a ${option}`);
  return recordMove(
    { ...context, state: { options, now: OPENS, visited: [] } },
    (key) =>
      `${code(JOB_ID)} was added with ${chosen.join(' and ') || 'no delay or priority'}, so it starts in ${key}.`,
  );
}

function advance(context: Context): Result<LifecycleState> {
  const { send, state } = context;
  switch (state.visited.at(-1)!) {
    case 'delayed': {
      const now = state.now + DELAY;
      sweep(hiding(context, 'HGET', 'HSET'), MAIL, now);
      return recordMove(
        { ...context, state: { ...state, now } },
        (key) => `After ${DELAY / 1000} seconds ${code(JOB_ID)} is due, so a worker moves it to ${key}.`,
      );
    }
    case 'wait':
    case 'prioritized':
      takeJob(send, MAIL);
      return recordMove(context, (key) => `A worker moves ${code(JOB_ID)} to ${key} and calls your handler.`);
    case 'active':
      completeJob(send, MAIL, JOB_ID, state.now);
      return recordMove(context, (key) => `Your handler returned, so ${code(JOB_ID)} ends up in ${key}.`);
    case 'completed':
    case 'failed':
      return restart(context, state.options);
  }
}

function throwError(context: Context): Result<LifecycleState> {
  const { send, state } = context;
  const job = { id: JOB_ID, tier: Number(state.options.priority) };
  const failure = failJob(send, MAIL, job, state.now, (attempt) => (attempt < ATTEMPTS ? DELAY : undefined));
  if (!failure) return { state, sentence: 'Your handler can only throw while the job is in `active`.' };
  const outcome = failure.delay ? 'waits for its retry in' : 'ends up in';
  return recordMove(
    context,
    (key) => `Attempt ${failure.attempt} of ${ATTEMPTS} threw an error, so ${code(JOB_ID)} ${outcome} ${key}.`,
  );
}

/** One job moves through the queue's keys, along a route that its options and its handler decide. */
export const jobLifecycle: Scenario<LifecycleState, LifecycleActions> = {
  id: 'job-lifecycle',
  watch: () => KEYS,
  start: (context) => restart(context, { delay: true, priority: false }),
  actions: {
    toggle: {
      params: [oneOf(OPTIONS)],
      run: (context, option) =>
        restart(context, { ...context.state.options, [option]: !context.state.options[option] }),
    },
    next: { params: [], run: advance },
    throw: { params: [], run: throwError },
  },
  goals: [
    { name: 'fail', text: 'Get `report` into `failed`.', isReached: ({ state }) => state.visited.includes('failed') },
    {
      name: 'skip-wait',
      text: 'Complete the job without it entering `wait`.',
      isReached: ({ state: { visited } }) => visited.includes('completed') && !visited.includes('wait'),
    },
    {
      name: 'delayed-by-retry',
      text: 'Get the job into `delayed` without the `delay` option.',
      isReached: ({ state }) => !state.options.delay && state.visited.includes('delayed'),
    },
  ],
};
