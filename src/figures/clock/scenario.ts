import { MAIL } from '#emq/keys.ts';
import { timeOf as timeOfScore } from '#emq/score-meaning.ts';
import { delayedScores, dueBound } from '#emq/scores.ts';
import { addDelayed } from '#emq/steps/add.ts';
import { scoredMembers, type ScoredMember, type Send } from '#redis/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#replay/index.ts';
import { clockTime, code, count, duration, list } from '#ui/words.ts';
import { CLOSES, JOBS, OPENS, type Job } from '../shared/data/jobs.ts';
import { CROWD } from './crowd.ts';

/** Unix seconds, or EchoMQ's milliseconds × 4096 plus a tie-breaker. */
export type Scoring = 'seconds' | 'echomq';
export type Size = 'few' | 'crowd';

export interface ClockState {
  readonly scoring: Scoring;
  readonly size: Size;
  /** In Unix seconds. */
  readonly now: number;
  /** How many jobs are due. */
  readonly due: number;
  /** The first job that is not due yet. */
  readonly nextWake: ScoredMember | undefined;
  /** Newest first. */
  readonly claimed: readonly string[];
  /** How late each job in `claimed` was, in ms. */
  readonly lateness: readonly number[];
}

export type ClockActions = {
  now: readonly [seconds: number];
  scoring: readonly [Scoring];
  jobs: readonly [Size];
  claim: readonly [];
  move: readonly [job: string, seconds: number];
};

type Settings = Omit<ClockState, 'due' | 'nextWake'>;

export const FIRST_SECOND = OPENS / 1000;
export const LAST_SECOND = CLOSES / 1000;
const START_SECOND = FIRST_SECOND + 195;
const BATCH_SIZE = 10;
const TIME = whole(FIRST_SECOND, LAST_SECOND);

export function keyOf(scoring: Scoring): string {
  return scoring === 'seconds' ? 'delayed_queue' : MAIL.delayed;
}

/** A score's due time, in Unix ms. */
export function timeOf(score: number, scoring: Scoring): number {
  return timeOfScore(score, scoring === 'seconds' ? 'seconds' : 'delayed');
}

/** The ms until the next job comes due, if there is one. */
export function untilNextWake({ nextWake, scoring, now }: ClockState): number | undefined {
  return nextWake && timeOf(nextWake.score, scoring) - now * 1000;
}

function dueRange({ scoring, now }: Settings): readonly [key: string, min: string, max: number] {
  return scoring === 'seconds' ? [keyOf(scoring), '-inf', now] : [keyOf(scoring), '0', dueBound(now * 1000)];
}

function zaddArguments(jobs: readonly Pick<Job, 'id' | 'due'>[], scoring: Scoring): readonly string[] {
  const dues = jobs.map(({ due }) => due);
  const scores = scoring === 'echomq' ? delayedScores(dues) : dues.map((due) => Math.floor(due / 1000));
  return jobs.flatMap(({ id }, index) => [String(scores[index]), id]);
}

/** Cached, because every change of settings adds the jobs again. */
const crowdArguments: Partial<Record<Scoring, readonly string[]>> = {};

function fill(
  { prepare, send }: ActionContext<unknown>,
  { scoring, size, now }: Pick<Settings, 'scoring' | 'size' | 'now'>,
): Result<ClockState> {
  const args =
    size === 'few' ? zaddArguments(JOBS, scoring) : (crowdArguments[scoring] ??= zaddArguments(CROWD, scoring));
  prepare('DEL', keyOf('seconds'), keyOf('echomq'));
  prepare('ZADD', keyOf(scoring), ...args);
  return read(send, { scoring, size, now, claimed: [], lateness: [] });
}

function read(send: Send, settings: Settings): Result<ClockState> {
  const [key, min, max] = dueRange(settings);
  const [nextWake] = scoredMembers(send('ZRANGEBYSCORE', key, `(${max}`, '+inf', 'WITHSCORES', 'LIMIT', 0, 1));
  const due =
    settings.size === 'few'
      ? (send('ZRANGEBYSCORE', key, min, max) as string[]).length
      : Number(send('ZCOUNT', key, min, max));
  return {
    state: { ...settings, due, nextWake },
    sentence: `It is ${clockTime(settings.now * 1000)}, and ${count(due, 'job')} ${due === 1 ? 'is' : 'are'} due.`,
  };
}

function claim({ send, prepare, state }: ActionContext<ClockState>): Result<ClockState> {
  const [key, min, max] = dueRange(state);
  const jobs = send('ZRANGEBYSCORE', key, min, max, 'LIMIT', 0, BATCH_SIZE) as string[];
  const lateness = jobs.map((job) => state.now * 1000 - timeOf(Number(prepare('ZSCORE', key, job)), state.scoring));
  for (const job of jobs) send('ZREM', key, job);
  const { state: after } = read(prepare, {
    ...state,
    claimed: [...jobs.toReversed(), ...state.claimed],
    lateness: [...lateness.toReversed(), ...state.lateness],
  });
  const what = jobs.length > 3 ? `${jobs.length} jobs` : list(jobs.map(code));
  return {
    state: after,
    sentence: `The worker ${what ? `claimed ${what}` : 'found nothing due'}. ${describeNext(after)}`,
  };
}

function describeNext(state: ClockState): string {
  if (state.due > 0) return `It has ${count(state.due, 'due job')} left to claim.`;
  const sleep = untilNextWake(state);
  return sleep === undefined ? 'The set is empty.' : `It can sleep for ${duration(sleep)}.`;
}

function reschedule(
  { send, prepare, state }: ActionContext<ClockState>,
  job: string,
  seconds: number,
): Result<ClockState> {
  const key = keyOf(state.scoring);
  if (prepare('ZSCORE', key, job) === null) return { state, sentence: `${code(job)} is not in the set.` };
  if (state.scoring === 'seconds') send('ZADD', key, 'XX', seconds, job);
  else {
    send('ZREM', key, job);
    addDelayed(send, MAIL, { id: job, due: seconds * 1000 });
  }
  return {
    state: read(prepare, state).state,
    sentence: `${code(job)} is now due at ${clockTime(seconds * 1000)}, so its score is ${String(prepare('ZSCORE', key, job))}.`,
  };
}

const SCORING_SENTENCES: Readonly<Record<Scoring, string>> = {
  seconds: 'Each score is a due time in Unix seconds.',
  echomq: 'Each score encodes a due time in milliseconds.',
};

/** A delayed set read against a clock that the reader moves. */
export const clock: Scenario<ClockState, ClockActions> = {
  id: 'clock',
  watch: ({ scoring }) => [keyOf(scoring)],
  now: ({ now }) => now * 1000,
  start: (context) => fill(context, { scoring: 'seconds', size: 'few', now: START_SECOND }),
  actions: {
    now: { params: [TIME], continuous: true, run: ({ send, state }, now) => read(send, { ...state, now }) },
    scoring: {
      params: [oneOf({ seconds: 'Unix seconds', echomq: 'EchoMQ scores' })],
      run: (context, scoring) => ({
        ...fill(context, { ...context.state, scoring }),
        sentence: SCORING_SENTENCES[scoring],
      }),
    },
    jobs: {
      params: [oneOf({ few: '6', crowd: '10,000' })],
      run: (context, size) => fill(context, { ...context.state, size }),
    },
    claim: { params: [], run: claim },
    move: { params: [oneOf(JOBS.map(({ id }) => id)), TIME], continuous: 'per-target', run: reschedule },
  },
  goals: [
    {
      name: 'four-due',
      text: 'Make exactly four jobs due.',
      isReached: ({ state }) => state.size === 'few' && state.due === 4,
    },
    {
      name: 'sleep-90',
      text: 'Make the worker sleep for exactly 90 s.',
      isReached: ({ state }) => untilNextWake(state) === 90_000,
    },
    {
      name: 'overtake',
      text: 'Make the worker claim `backup` before `digest`.',
      isReached: ({ state: { claimed } }) => claimed.indexOf('backup') > claimed.indexOf('digest'),
    },
  ],
};
