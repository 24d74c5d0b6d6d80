import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#replay/index.ts';
import { jobKey, MAIL } from '#emq/keys.ts';
import { addDelayed } from '#emq/steps/add.ts';
import { countDue, sweep, type Promoted } from '#emq/steps/promote.ts';
import {
  DELAYED,
  destination,
  priorityText,
  setUp,
  writeHash,
  type DelayedJob,
} from '../shared/scenarios/delayed-jobs.ts';
import { hiding } from '../shared/scenarios/hiding.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { clockTime, code, count } from '#ui/words.ts';

export type Lifo = 'fifo' | 'lifo';

export interface SweepState {
  /** The worker’s clock, in Unix ms. */
  readonly now: number;
  /** Every job that has been delayed, including those already swept. */
  readonly jobs: readonly DelayedJob[];
  /** The jobs that this step moved, in order. */
  readonly moved: readonly Promoted[];
}

export type SweepActions = {
  clock: readonly [seconds: number];
  add: readonly [priority: number, lifo: Lifo];
  sweep: readonly [];
  prioritize: readonly [id: string, priority: number];
};

/** Names for jobs that the reader adds, in this order. */
const MORE_IDS = ['export', 'refund', 'ping', 'sync'] as const;
/** How far the reader may set the clock, in seconds after the start. */
export const LAST_SECOND = 20;
/** The delay of a job that the reader adds, in ms. */
export const DELAY = 4_000;
/** The highest priority number that the reader may give. */
export const MAX_PRIORITY = 3;

function look({ send }: ActionContext<unknown>, now: number, jobs: readonly DelayedJob[]): Result<SweepState> {
  const due = countDue(send, MAIL, now);
  return {
    state: { now, jobs, moved: [] },
    sentence: `At ${clockTime(now)}, ${count(due, 'job')} ${due === 1 ? 'is' : 'are'} due. Nothing moves until a worker sweeps.`,
  };
}

function add({ state, send, prepare }: ActionContext<SweepState>, priority: number, lifo: boolean): Result<SweepState> {
  const id = MORE_IDS[state.jobs.length - DELAYED.length];
  if (id === undefined) return { state, sentence: 'This figure has no room for more jobs.' };
  const job = { id, priority, lifo, due: state.now + DELAY };
  writeHash(prepare, job, DELAY);
  addDelayed(send, MAIL, job);
  return {
    state: { ...state, jobs: [...state.jobs, job], moved: [] },
    sentence: `${code(id)} is due at ${clockTime(job.due)}. Its score says nothing about its priority.`,
  };
}

/** Gives a delayed job another priority as `changePriority-7` does: in its hash, and nowhere else. */
function prioritize(
  { state, send, prepare }: ActionContext<SweepState>,
  id: string,
  priority: number,
): Result<SweepState> {
  if (prepare('ZSCORE', MAIL.delayed, id) === null) {
    return { state, sentence: `${code(id)} is not delayed.` };
  }
  send('HSET', jobKey(MAIL, id), 'priority', priority);
  return {
    state: { ...state, jobs: state.jobs.map((job) => (job.id === id ? { ...job, priority } : job)), moved: [] },
    sentence: `${code(id)} now has ${priorityText(priority)}. That is stored in its hash, so its score is unchanged.`,
  };
}

function describeMoves(promoted: readonly Promoted[]): string {
  if (promoted.length === 1) return `${code(promoted[0]!.id)} to ${destination(promoted[0]!)}`;
  const toWait = promoted.filter(({ tier }) => tier === 0).length;
  return `${count(toWait, 'job')} to the wait list and ${count(promoted.length - toWait, 'job')} to the prioritized set`;
}

function callWorker(context: ActionContext<SweepState>): Result<SweepState> {
  const { state } = context;
  const promoted = sweep(hiding(context, 'HGET'), MAIL, state.now);
  if (promoted.length === 0) {
    return { state: { ...state, moved: [] }, sentence: 'Nothing is due, so the sweep ends after one read.' };
  }
  return {
    state: { ...state, moved: promoted },
    sentence: `The worker swept ${describeMoves(promoted)}.`,
  };
}

/** A worker’s sweep routes each due job by its priority. */
export const sweepRoutes: Scenario<SweepState, SweepActions> = {
  id: 'sweep-routes',
  watch: () => [MAIL.delayed, MAIL.wait, MAIL.prioritized, MAIL.pc],
  now: ({ now }) => now,
  start(context) {
    setUp(context);
    return look(context, OPENS + 5_000, DELAYED);
  },
  actions: {
    clock: {
      params: [whole(0, LAST_SECOND)],
      continuous: true,
      run: (context, seconds) => look(context, OPENS + seconds * 1000, context.state.jobs),
    },
    add: {
      params: [whole(0, 3), oneOf(['fifo', 'lifo'])],
      run: (context, priority, lifo) => add(context, priority, lifo === 'lifo'),
    },
    sweep: { params: [], run: callWorker },
    prioritize: {
      params: [oneOf([...DELAYED.map(({ id }) => id), ...MORE_IDS]), whole(0, MAX_PRIORITY)],
      run: prioritize,
    },
  },
  goals: [
    {
      name: 'one-each',
      text: 'Move exactly one job to each destination in one sweep.',
      isReached: ({ state: { moved } }) => moved.length === 2 && moved.filter(({ tier }) => tier === 0).length === 1,
    },
    {
      name: 'all-wait',
      text: 'Tap to clear priorities, then sweep all four jobs to `wait`.',
      isReached: ({ state: { moved } }) => moved.length >= DELAYED.length && moved.every(({ tier }) => tier === 0),
    },
  ],
};
