import { DAY } from '#lib/time.ts';
import { delayedScores, jobKey, MAIL } from '#engine/queue/index.ts';
import type { Send } from '#engine/redis/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { code, count, list } from '#lib/words.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { admit, CAPACITY, POLICIES, type Memory, type Policy } from './model.ts';

const DELAYED: readonly string[] = ['invoice', 'refund', 'survey'];
export const RUNNING = 'export';
export const LOCK = `${RUNNING}:lock`;
export const NAMED_JOBS = [...DELAYED, RUNNING];
export const BATCH = 4;
/** The top of the retention range, which stands for no limit. */
export const KEEP_ALL = CAPACITY - NAMED_JOBS.length;
const FINISHED_AT_START = 10;

type Fault = 'empty-data' | 'missing-lock' | 'missing-key';

export interface MemoryState extends Memory {
  /** The worker's `removeOnComplete` count. */
  readonly keep: number;
  /** In Unix ms. */
  readonly now: number;
  /** The number of the producer's next job. */
  readonly next: number;
  /** How many jobs in the last batch were accepted. */
  readonly accepted: number;
  /** How many jobs in the last batch were refused. */
  readonly refused: number;
  /** A new job that is in memory but has not finished yet. Only moments have one. */
  readonly incoming?: string;
  /** The evicted keys of jobs that had not finished. */
  readonly lost: readonly string[];
  /** What went wrong in the worker's last job. */
  readonly fault: Fault | undefined;
  /** Whether retention alone has freed space after a refusal. */
  readonly hasRecovered: boolean;
}

export type MemoryActions = {
  add: readonly [];
  clean: readonly [];
  keep: readonly [jobs: number];
  policy: readonly [Policy];
  restart: readonly [Policy];
  finish: readonly [job: string];
};

type Context = ActionContext<MemoryState>;

const keyOf = (name: string): string => jobKey(MAIL, name);
/** The producer's jobs have numbers for ids. */
export const displayName = (id: string): string => (/^\d/.test(id) ? `job ${id}` : id);
const nameOf = (id: string): string => code(displayName(id));
const without = (names: readonly string[], gone: readonly string[]): string[] =>
  names.filter((name) => !gone.includes(name));

function deleteKeys(send: Send, state: MemoryState, names: readonly string[]): MemoryState {
  for (const name of names) send('DEL', keyOf(name));
  return { ...state, stored: without(state.stored, names), locks: without(state.locks, names) };
}

function removeFinished(send: Send, state: MemoryState, lastRank: number): MemoryState {
  const after = deleteKeys(send, state, send('ZRANGE', MAIL.completed, 0, lastRank) as string[]);
  send('ZREMRANGEBYRANK', MAIL.completed, 0, lastRank);
  return after;
}

/** Applies retention as `moveToFinished` does: a count of 0 deletes this job and leaves older ones alone. */
function complete(send: Send, state: MemoryState, job: string): MemoryState {
  if (state.keep === 0) return deleteKeys(send, state, [job]);
  const now = state.now + 1000;
  send('ZADD', MAIL.completed, now, job);
  const after = {
    ...state,
    now,
    stored: state.lost.includes(job) ? state.stored : [...without(state.stored, [job]), job],
  };
  return state.keep === KEEP_ALL ? after : removeFinished(send, after, -state.keep - 1);
}

function addJob({ send, prepare, moment, state }: Context): MemoryState {
  const { isAccepted, evicted } = admit(state);
  const unfinished = evicted.filter((name) => prepare('ZSCORE', MAIL.completed, name) === null);
  const before = { ...deleteKeys(send, state, evicted), lost: [...state.lost, ...unfinished] };
  if (evicted.length > 0) {
    const victims = list(evicted.map(nameOf));
    moment({
      state: before,
      sentence: `Redis is full, so it evicts ${victims}.`,
      ms: unfinished.length > 0 ? 1200 : 600,
    });
  }
  if (!isAccepted) {
    const refusal = { ...before, refused: state.refused + 1 };
    const name = nameOf(String(state.next + state.refused));
    if (before.lost.length === 0) send('ZCARD', MAIL.completed);
    moment({ state: refusal, sentence: `There is no room for ${name}, so Redis refuses it.`, ms: 1600 });
    return refusal;
  }
  const job = String(state.next);
  const added = { ...before, next: state.next + 1, accepted: state.accepted + 1 };
  send('HSET', keyOf(job), 'name', 'email');
  moment({
    state: { ...added, incoming: job },
    sentence: `Redis stores ${nameOf(job)}, and a worker runs it.`,
    ms: 1100,
  });
  const after = complete(send, added, job);
  moment({ state: after, sentence: describeFinish(job, added.stored.length + 1 - after.stored.length), ms: 700 });
  return after;
}

function describeFinish(job: string, removed: number): string {
  const result = removed > 0 ? `and BullMQ removes ${count(removed, 'finished job')}` : 'but it stays in memory';
  return `The worker finishes ${nameOf(job)}, ${result}.`;
}

function describeBatch(before: MemoryState, { lost, refused, stored, keep }: MemoryState): string {
  const victims = without(lost, before.lost);
  if (victims.includes(LOCK))
    return `Redis evicted the lock on ${code(RUNNING)} and still had to refuse ${count(refused, 'job')}.`;
  if (victims.length > 0) return `Redis made room by silently deleting the data of ${list(victims.map(code))}.`;
  if (refused > 0 && keep < KEEP_ALL)
    return 'Redis refused the new jobs. No job finished, so no old jobs were removed.';
  if (refused > 0) return `Redis ran out of memory (OOM), so it refused ${count(refused, 'new job')}.`;
  if (keep === 0) return 'BullMQ deleted each new job as it finished, but did not remove any older ones.';
  if (keep < KEEP_ALL)
    return `All ${BATCH} jobs ran. BullMQ keeps at most ${count(keep, 'finished job')}, so there is room for more.`;
  return without(before.stored, stored).length > 0
    ? 'Redis made room by evicting the oldest finished jobs.'
    : `All ${BATCH} jobs ran, and they are still in memory.`;
}

function addBatch(context: Context): Result<MemoryState> {
  let state: MemoryState = { ...context.state, accepted: 0, refused: 0, fault: undefined };
  for (let added = 0; added < BATCH; added++) state = addJob({ ...context, state });
  const sentence = describeBatch(context.state, state);
  // After an eviction, the command on show should be its `DEL`.
  return state.lost.length > context.state.lost.length ? { state, sentence } : report(context.send, state, sentence);
}

function finish({ send, state }: Context, job: string): Result<MemoryState> {
  const isEmpty = state.lost.includes(job);
  if (job === RUNNING && (isEmpty || state.lost.includes(LOCK))) {
    send('EXISTS', keyOf(isEmpty ? job : LOCK));
    return {
      state: { ...state, fault: isEmpty ? 'missing-key' : 'missing-lock' },
      sentence: `The worker can’t mark ${code(job)} as completed, because its ${isEmpty ? 'data' : 'lock'} was evicted.`,
    };
  }
  const removed = job === RUNNING ? send('LREM', MAIL.active, -1, job) : send('ZREM', MAIL.delayed, job);
  if (removed === 0) return { state, sentence: `${code(job)} has already finished.` };
  const after = complete(send, deleteKeys(send, state, job === RUNNING ? [LOCK] : []), job);
  const freed = state.stored.length - after.stored.length;
  const outcome = isEmpty
    ? 'ran with empty data and still counts as completed'
    : freed > 0
      ? `finished, and BullMQ removed ${count(freed, 'job')}`
      : 'finished, but it still takes up memory';
  return {
    state: {
      ...after,
      fault: isEmpty ? 'empty-data' : undefined,
      refused: freed > 0 ? 0 : state.refused,
      hasRecovered: state.hasRecovered || (state.refused > 0 && freed > 0),
    },
    sentence: `The job ${code(job)} ${outcome}.`,
  };
}

function report(send: Send, state: MemoryState, sentence: string): Result<MemoryState> {
  send('ZCARD', MAIL.completed);
  return { state, sentence };
}

function describeRetention(keep: number): string {
  if (keep === KEEP_ALL) return 'BullMQ will keep every finished job, which is the default.';
  if (keep === 0) return 'The worker will delete each job as soon as it finishes.';
  return `The worker will keep ${count(keep, 'finished job')}. Nothing is removed until the next job finishes.`;
}

function start(context: Omit<Context, 'state'>): Result<MemoryState> {
  const { send, prepare } = context;
  const scores = delayedScores(DELAYED.map(() => OPENS + DAY));
  for (const job of NAMED_JOBS) prepare('HSET', keyOf(job), 'name', job);
  prepare('ZADD', MAIL.delayed, ...DELAYED.flatMap((job, index) => [scores[index]!, job]));
  prepare('LPUSH', MAIL.active, RUNNING);
  prepare('SET', keyOf(LOCK), 'token');
  let state: MemoryState = {
    policy: 'noeviction',
    stored: NAMED_JOBS,
    locks: [LOCK],
    keep: KEEP_ALL,
    now: OPENS,
    next: 1,
    accepted: 0,
    refused: 0,
    lost: [],
    fault: undefined,
    hasRecovered: false,
  };
  while (state.next <= FINISHED_AT_START) state = addJob({ ...context, send: prepare, moment: () => undefined, state });
  return report(send, state, `${FINISHED_AT_START} jobs have finished, but they are all still in memory.`);
}

const describePolicy = (policy: Policy): string => `Redis will apply ${code(policy)} when a new job doesn’t fit.`;

/** Starts again with another policy, so that each is tried on the same jobs. */
function restart(context: Context, policy: Policy): Result<MemoryState> {
  const { stored, locks } = context.state;
  context.prepare('DEL', MAIL.completed, MAIL.delayed, MAIL.active, ...[...stored, ...locks].map(keyOf));
  const { state } = start(context);
  return { state: { ...state, policy }, sentence: `There is room for two more jobs. ${describePolicy(policy)}` };
}

/** Finished jobs fill a Redis server. An eviction appears in the command log as a `DEL`. */
export const fullMemory: Scenario<MemoryState, MemoryActions> = {
  id: 'full-memory',
  watch: () => [MAIL.completed, MAIL.delayed, MAIL.active],
  start,
  // The worker finishes the job that it is running.
  interrupt: ({ prepare, state: { incoming, ...state } }) => (incoming ? complete(prepare, state, incoming) : state),
  actions: {
    add: { params: [], run: addBatch },
    clean: {
      params: [],
      run({ send, state }) {
        const after = removeFinished(send, state, -1);
        const freed = state.stored.length - after.stored.length;
        return {
          state: { ...after, refused: 0 },
          sentence: `\`queue.clean()\` removed ${count(freed, 'finished job')}.`,
        };
      },
    },
    keep: {
      params: [whole(0, KEEP_ALL)],
      continuous: true,
      run: ({ send, state }, keep) => report(send, { ...state, keep }, describeRetention(keep)),
    },
    policy: {
      params: [oneOf(POLICIES)],
      run: ({ send, state }, policy) => report(send, { ...state, policy }, describePolicy(policy)),
    },
    restart: { params: [oneOf(POLICIES)], run: restart },
    finish: { params: [oneOf(NAMED_JOBS)], run: finish },
  },
  goals: [
    {
      name: 'steady',
      text: 'Add jobs until job 30 has run, with none lost.',
      isReached: ({ state }) => state.next > 30 && state.lost.length === 0,
      needsReset: ({ state }) => state.lost.length > 0,
    },
    {
      name: 'recover',
      text: 'Keep all jobs until some are refused. Then keep 4, and tap `invoice`.',
      needsReset: ({ state, keys }) =>
        state.policy !== 'noeviction' || !keys.sortedSet(MAIL.delayed).some(({ member }) => member === 'invoice'),
      isReached: ({ state }) => state.hasRecovered,
    },
  ],
};
