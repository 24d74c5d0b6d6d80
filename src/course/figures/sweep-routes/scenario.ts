import { oneOf, whole, type ActionContext, type MomentSpec, type Result, type Scenario } from '#engine/replay/index.ts';
import type { Send } from '#engine/redis/index.ts';
import { addDelayed, completeJob, countDue, jobKey, MAIL, sweep, takeJob, type ReadyJob } from '#engine/queue/index.ts';
import { formatTime } from '#lib/time.ts';
import { code, count } from '#lib/words.ts';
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
import { IN_SCRIPT } from '../shared/scenarios/locks.ts';

export type Lifo = 'fifo' | 'lifo';

export interface SweepState {
  /** The worker’s clock, in Unix ms. */
  readonly now: number;
  /** Every job that has been delayed, including those already swept. */
  readonly jobs: readonly DelayedJob[];
  /** The jobs that this step moved, in order. */
  readonly moved: readonly ReadyJob[];
  readonly worker: 'busy' | 'finishing' | 'calling' | 'idle';
  /** The job that the worker has just finished. */
  readonly finished?: string | undefined;
  /** Mid-sweep: the job that is being routed, and those that have been removed and are waiting their turn. */
  readonly held?: string;
  readonly removed?: readonly string[];
}

export type SweepActions = {
  clock: readonly [seconds: number];
  add: readonly [priority: number, lifo: Lifo];
  sweep: readonly [];
  finish: readonly [];
  again: readonly [];
  next: readonly [];
  restart: readonly [];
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

/** The job that keeps the worker busy at first. It has no keys in Redis. */
export const LONG_JOB = 'long job';
/** When all four jobs are overdue, in seconds after the start. */
export const STUCK_SECOND = 12;
/** How much longer the worker's current job takes, in seconds. */
const BUSY_SECONDS = 3;

/** The job that a busy worker is running, given the active list. */
export const runningJob = (active: readonly string[]): string => active[0] ?? LONG_JOB;

function look({ send }: ActionContext<unknown>, now: number, jobs: readonly DelayedJob[]): Result<SweepState> {
  const due = countDue(send, MAIL, now);
  return {
    state: { now, jobs, moved: [], worker: 'busy' },
    sentence: `At ${formatTime(now)}, ${count(due, 'job')} ${due === 1 ? 'is' : 'are'} due. The worker is busy, so nothing moves.`,
  };
}

function add({ state, send, prepare }: ActionContext<SweepState>, priority: number, lifo: boolean): Result<SweepState> {
  const id = MORE_IDS[state.jobs.length - DELAYED.length];
  if (id === undefined) return { state, sentence: 'This figure has no room for more jobs.' };
  const job = { id, priority, lifo, due: state.now + DELAY };
  writeHash(prepare, job, DELAY);
  addDelayed(send, MAIL, job);
  return {
    state: { ...state, jobs: [...state.jobs, job], moved: [], worker: 'busy', finished: undefined },
    sentence: `${code(id)} is due at ${formatTime(job.due)}. Its score says nothing about its priority.`,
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
    state: {
      ...state,
      jobs: state.jobs.map((job) => (job.id === id ? { ...job, priority } : job)),
      moved: [],
      worker: 'busy',
      finished: undefined,
    },
    sentence: `${code(id)} now has ${priorityText(priority)}. That is stored in its hash, so its score is unchanged.`,
  };
}

function describeMoves(promoted: readonly ReadyJob[]): string {
  if (promoted.length === 1) return `${code(promoted[0]!.id)} to ${destination(promoted[0]!)}`;
  const toWait = promoted.filter(({ tier }) => tier === 0).length;
  return `${count(toWait, 'job')} to the wait list and ${count(promoted.length - toWait, 'job')} to the prioritized set`;
}

/** Sends a sweep's commands, and records a moment as each job has its priority read and as it lands. */
function recording(context: ActionContext<SweepState>): Send {
  const { state } = context;
  const moment = (spec: MomentSpec<SweepState>): void => context.moment({ ...spec, lock: IN_SCRIPT });
  const send = hiding(context, 'HSET');
  let removed: readonly string[] = [];
  let moved: readonly ReadyJob[] = [];
  let job: ReadyJob | undefined;
  return (...words) => {
    const reply = send(...words);
    const [name] = words;
    const calling = { ...state, worker: 'calling', moved } as const;
    if (name === 'ZRANGEBYSCORE') {
      removed = reply as string[];
      const sentence = `The worker calls Redis for its next job, and the script finds ${count(removed.length, 'due job')}.`;
      if (removed.length > 0) moment({ state: calling, sentence, ms: 1_500 });
    } else if (name === 'HGET') {
      job = { id: removed[0]!, tier: Number(reply) };
      removed = removed.slice(1);
      const sentence = `${code(job.id)} has ${priorityText(job.tier)}, so it goes to ${destination(job)}.`;
      moment({ state: { ...calling, removed, held: job.id }, sentence, ms: moved.length === 0 ? 900 : 400 });
    } else if (job && (name === 'LPUSH' || name === 'ZADD')) {
      moved = [...moved, job];
      if (removed.length > 0) moment({ state: { ...calling, removed, moved }, ms: moved.length === 1 ? 1_000 : 750 });
    }
    return reply;
  };
}

function callWorker(context: ActionContext<SweepState>): Result<SweepState> {
  const { state } = context;
  const moved = sweep(recording(context), MAIL, state.now);
  return {
    state: { ...state, moved, worker: 'idle' },
    sentence:
      moved.length === 0
        ? 'Nothing is due, so the sweep ends after one read.'
        : `The worker swept ${describeMoves(moved)}.`,
  };
}

/** Lets the clock run while the worker finishes its job, and then sweeps. */
function finish(context: ActionContext<SweepState>): Result<SweepState> {
  const end = Math.min(context.state.now + BUSY_SECONDS * 1000, OPENS + LAST_SECOND * 1000);
  let { state } = context;
  for (let { now } = state; now <= end; now += 1000) {
    ({ state } = look(context, now, state.jobs));
    context.moment({
      state,
      sentence: 'While the worker is busy, due jobs stay in the delayed set.',
      ms: now === end ? 1_100 : 400,
    });
  }
  return callWorker({ ...context, state });
}

/** Finishes the running job, sweeps and takes the next job, all in one call, as `moveToFinished-14` does. */
function finishAndFetch(context: ActionContext<SweepState>): Result<SweepState> {
  const { send, prepare, moment } = context;
  const { now, jobs, worker } = context.state;
  const finished = worker === 'idle' ? undefined : runningJob(prepare('LRANGE', MAIL.active, 0, -1) as string[]);
  const state = { now, jobs, moved: [], worker, finished };
  if (finished) {
    moment({ state: { ...state, worker: 'finishing' }, sentence: `The worker finishes ${code(finished)}.`, ms: 900 });
    completeJob(prepare, MAIL, finished, now);
  }
  const moved = sweep(recording({ ...context, state }), MAIL, now);
  const where = moved.every(({ tier }) => tier === 0) ? ' to the wait list,' : '';
  const swept = moved.length > 0 ? `swept ${count(moved.length, 'job')}${where}` : 'found nothing due';
  if (moved.length > 0) moment({ state: { ...state, moved, worker: 'calling' }, ms: 1_000, lock: IN_SCRIPT });
  const taken = takeJob(send, MAIL);
  return {
    state: { ...state, moved, worker: taken ? 'busy' : 'idle' },
    sentence: taken
      ? `The worker ${swept} and took ${code(taken.id)} from ${taken.score === undefined ? 'the wait list' : 'the prioritized set'}.`
      : 'The worker found nothing due, and no job waiting.',
  };
}

function begin(context: ActionContext<unknown>, second = 5): Result<SweepState> {
  context.prepare('DEL', MAIL.active, MAIL.completed);
  setUp(context);
  return look(context, OPENS + second * 1000, DELAYED);
}

/** Lists the jobs that had a priority at the start and still have one. */
const listStillPrioritized = ({ jobs }: SweepState): DelayedJob[] =>
  jobs.filter(({ id, priority }) => priority > 0 && DELAYED.some((job) => job.id === id && job.priority > 0));

/** A worker’s sweep routes each due job by its priority. */
export const sweepRoutes: Scenario<SweepState, SweepActions> = {
  id: 'sweep-routes',
  watch: () => [MAIL.delayed, MAIL.wait, MAIL.prioritized, MAIL.pc, MAIL.active],
  now: ({ now }) => now,
  start: (context) => begin(context),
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
    next: { params: [], run: finishAndFetch },
    restart: { params: [], run: (context) => begin(context, STUCK_SECOND) },
    // These three have no button, but links replay them.
    sweep: { params: [], run: callWorker },
    finish: { params: [], run: finish },
    again: { params: [], run: (context) => begin(context) },
    prioritize: {
      params: [oneOf([...DELAYED.map(({ id }) => id), ...MORE_IDS]), whole(0, MAX_PRIORITY)],
      run: prioritize,
    },
  },
  goals: [
    {
      name: 'all-wait',
      text: 'Remove both priorities in Options, and finish the job.',
      isReached: ({ state }) =>
        state.finished !== undefined &&
        listStillPrioritized(state).length === 0 &&
        state.moved.every(({ tier }) => tier === 0),
      needsReset: ({ state, keys }) =>
        listStillPrioritized(state).some(({ id }) => !keys.sortedSet(MAIL.delayed).some(({ member }) => member === id)),
    },
  ],
};
