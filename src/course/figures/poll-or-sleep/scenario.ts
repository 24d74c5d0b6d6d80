import { formatDuration, MINUTE } from '#lib/time.ts';
import { addDelayed, MAIL, markHead } from '#engine/queue/index.ts';
import { blockingCommands } from '#engine/redis/index.ts';
import { oneOf, whole, type Scenario, type ActionContext, type Result } from '#engine/replay/index.ts';
import { code, count } from '#lib/words.ts';
import { OPENS } from '../shared/data/jobs.ts';
import { playMinute } from './play-minute.ts';
import { addWithMarker, block, ENDS, poll, readHead, sleep, sleepFor, type PlannedJob, type Run } from './workers.ts';

/** Whether the sleeper blocks on the marker, or just sleeps. */
export type Marker = 'on' | 'off';

export interface PollOrSleepState {
  /** The poll interval, in ms. */
  readonly interval: number;
  /** The longest sleep while a job is delayed, in seconds. */
  readonly longest: number;
  readonly marker: Marker;
  readonly jobs: readonly PlannedJob[];
  readonly poller: Run;
  readonly sleeper: Run;
}

export type PollOrSleepActions = {
  /** In ms. */
  poll: readonly [interval: number];
  /** Like `poll`, but plays the minute straight away. */
  watch: readonly [interval: number];
  /** In seconds, as a select’s value. */
  sleep: readonly [longest: string];
  marker: readonly [Marker];
  /** In s. */
  add: readonly [delay: number];
};

/** Names for jobs that the reader adds, in this order. */
export const MORE_JOBS = ['audit', 'refund', 'resize', 'export'] as const;

const planned = (id: string, due: number): PlannedJob => ({ id, added: OPENS, due: OPENS + due });
const AT_START = [
  planned('welcome', 23_417),
  planned('report', 31_503),
  planned('digest', 31_503),
  planned('invoice', 48_860),
];
/** The reader’s jobs are all added before any job can be due. */
const FIRST_ADD = OPENS + 3_000;
const BETWEEN_ADDS = 200;
/** In ms. */
export const FIRST_INTERVAL = 1_000;
const INTERVAL = whole(10, MINUTE);

/** In ms. */
export function worstLateness({ lateness }: Run): number {
  return Math.max(...Object.values(lateness));
}

function callWords({ sent }: Run): string {
  return count(sent.filter((time) => time <= ENDS).length, 'Redis call');
}

function lateWords(run: Run): string {
  const late = worstLateness(run);
  return late === 0 ? 'every job ran on time' : `jobs ran up to ${formatDuration(late, 'rough')} late`;
}

function pollerSentence({ interval, poller }: PollOrSleepState): string {
  return `A minute of polling every ${formatDuration(interval)} took ${callWords(poller)}, and ${lateWords(poller)}.`;
}

function sleeperSentence({ longest, marker, sleeper }: PollOrSleepState): string {
  const how = marker === 'on' ? 'with' : 'without';
  return `Sleeping up to ${longest} s ${how} wake-ups took ${callWords(sleeper)}, and ${lateWords(sleeper)}.`;
}

function pollEvery(context: ActionContext<PollOrSleepState>, interval: number): Result<PollOrSleepState> {
  const state = { ...context.state, interval, poller: poll(context.state.jobs, interval, context.budget) };
  playMinute(context, state);
  return { state, sentence: pollerSentence(state), time: ENDS };
}

/** Simulates the sleeper with the new settings. */
function runSleeper({ budget }: ActionContext<unknown>, state: Omit<PollOrSleepState, 'sleeper'>): PollOrSleepState {
  const options = { longest: state.longest * 1000, hasMarker: state.marker === 'on' };
  return { ...state, sleeper: sleep(state.jobs, options, budget) };
}

/** Sends the commands that start the sleeper’s next sleep. */
function fallAsleep({ send }: ActionContext<unknown>, { longest, marker, jobs }: PollOrSleepState): void {
  const until = readHead(send);
  if (marker === 'on') block(send, sleepFor(lastAdded(jobs), until, longest * 1000));
}

function rerunSleeper(context: ActionContext<unknown>, settings: PollOrSleepState): Result<PollOrSleepState> {
  const state = runSleeper(context, settings);
  fallAsleep(context, state);
  return { state, sentence: `The minute is replayed. ${sleeperSentence(state)}`, time: ENDS };
}

function lastAdded(jobs: readonly PlannedJob[]): number {
  return jobs.at(-1)?.added ?? OPENS;
}

function add(context: ActionContext<PollOrSleepState>, delay: number): Result<PollOrSleepState> {
  const { state, send, prepare, budget } = context;
  const nth = state.jobs.length - AT_START.length;
  const id = MORE_JOBS[nth];
  if (id === undefined) return { state, sentence: 'This figure has no room for more jobs.', time: ENDS };
  const added = FIRST_ADD + nth * BETWEEN_ADDS;
  const job = { id, added, due: added + delay * 1000 };
  const timeout = sleepFor(lastAdded(state.jobs), readHead(prepare), state.longest * 1000);
  addDelayed(send, MAIL, job);
  // Without wake-ups nobody reads the marker, so its commands aren't shown. Released links still expect the key.
  markHead(state.marker === 'on' ? send : prepare, MAIL);
  // The call that the sleeper was blocked on when the job arrived.
  if (state.marker === 'on') block(send, timeout);
  const jobs = [...state.jobs, job];
  const next = runSleeper(context, { ...state, jobs, poller: poll(jobs, state.interval, budget) });
  const waking = state.marker === 'on' ? 'wakes' : 'does not wake';
  const late = (run: Run): string => (run.lateness[id] === 0 ? 'on time' : `${formatDuration(run.lateness[id]!)} late`);
  return {
    state: next,
    time: ENDS,
    sentence: `Adding ${code(id)} ${waking} the sleeper, which runs it ${late(next.sleeper)}. The poller runs it ${late(next.poller)}.`,
  };
}

/** The same delayed jobs for a worker that polls and for one that sleeps until the head is due, over one minute. */
export const pollOrSleep: Scenario<PollOrSleepState, PollOrSleepActions> = {
  id: 'poll-or-sleep',
  commands: () => blockingCommands,
  watch: () => [MAIL.delayed],
  start(context) {
    for (const job of AT_START) addWithMarker(context.prepare, job);
    // The sleeper has heard of them: the marker is popped.
    block(context.prepare, 1);
    const interval = FIRST_INTERVAL;
    const poller = poll(AT_START, interval, context.budget);
    const state = runSleeper(context, { interval, longest: 10, marker: 'on', jobs: AT_START, poller });
    playMinute(context, state);
    return {
      state,
      sentence: 'For one minute, one worker polled every second. The other slept until the head was due.',
      time: ENDS,
    };
  },
  actions: {
    poll: { params: [INTERVAL], continuous: true, run: pollEvery },
    watch: { params: [INTERVAL], run: pollEvery },
    sleep: {
      params: [oneOf(['1', '2', '5', '10', '20', '30', '60'])],
      run: (context, longest) => rerunSleeper(context, { ...context.state, longest: Number(longest) }),
    },
    marker: {
      params: [oneOf({ on: 'Yes', off: 'No' })],
      run: (context, marker) => rerunSleeper(context, { ...context.state, marker }),
    },
    add: { params: [whole(1, 50)], run: add },
  },
  goals: [
    {
      name: 'punctual-poller',
      text: 'Keep the poller under 100 ms late.',
      isReached: ({ state }) => worstLateness(state.poller) < 100,
    },
    {
      name: 'late-sleeper',
      text: 'Use Options to make the sleeping worker start a job late.',
      isReached: ({ state }) => worstLateness(state.sleeper) > 0,
    },
  ],
};
