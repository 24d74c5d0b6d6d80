import { MAIL } from '#engine/queue/index.ts';
import { oneOf, whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { count } from '#lib/words.ts';
import {
  clearQueue,
  DURATION,
  findPeak,
  formatWait,
  isInList,
  isUrgent,
  lineAt,
  meanWait,
  runQueue,
  SPAN,
  type Run,
  type Settings,
} from './run.ts';

/** The one setting that a card offers. */
export type Topic = 'arrivals' | 'workers' | 'priorities';

export interface BusyWorkersState {
  readonly topic: Topic;
  readonly run: Run;
  /** The same seed, with the settings from before the reader's last change. */
  readonly previous: Run | undefined;
  /** Once the run is over, the queue is put back as it was at this time, in seconds, when the line was longest. */
  readonly peak?: number;
}

export type BusyWorkersActions = {
  open: readonly [Topic];
  topic: readonly [Topic];
  arrivals: readonly ['even' | 'random'];
  workers: readonly [count: number];
  priorities: readonly ['on' | 'off'];
  play: readonly [];
  shuffle: readonly [];
};

type Context = Omit<ActionContext<BusyWorkersState>, 'state'>;

/** Its average wait is close to the median of all seeds, which a test checks. */
export const TYPICAL_SEED = 1143;
/** The time between two moments, in seconds. */
const STEP = 10;

/** The jobs before this time, in seconds, play slowly enough to follow. That includes the opening seed's first burst. */
const SLOW_UNTIL = 90;

/** How many times faster than real time the run plays. */
const speedAt = (time: number): number => (time < 20 ? 13 : time < SLOW_UNTIL ? 19 : 48);

function simulate({ prepare }: Context, settings: Settings): Run {
  clearQueue(prepare);
  return runQueue(prepare, settings);
}

function describe({ run, previous }: BusyWorkersState, longest: number): string {
  const average = formatWait(meanWait(run.jobs));
  if (longest === 0) return 'The jobs are evenly spaced, so a worker is free whenever one arrives.';
  if (run.hasPriorities) {
    const others = formatWait(meanWait(run.jobs.filter((job) => !isUrgent(job))));
    return `Urgent jobs skip the line, so the others now wait ${others}. The average is still ${average}.`;
  }
  if (previous?.isRandom && previous.workers < run.workers)
    return `With the same arrivals, a third worker cuts the average wait from ${formatWait(meanWait(previous.jobs))} to ${average}.`;
  const cause = `Jobs arrive in bursts, which form a line of up to ${count(longest, 'job')}.`;
  return run.workers === 2 ? `${cause} There is little spare time to clear it.` : cause;
}

/** Ends on the longest line, because an empty queue would say nothing about the run. */
function showPeak({ send, prepare }: Context, state: BusyWorkersState, time: number): Result<BusyWorkersState> {
  const peak = findPeak(state.run);
  clearQueue(prepare);
  const isList = isInList(state.run);
  for (const { score, member } of lineAt(state.run, peak)) {
    if (isList) prepare('LPUSH', MAIL.wait, member);
    else prepare('ZADD', MAIL.prioritized, score, member);
  }
  const longest = Number(isList ? send('LLEN', MAIL.wait) : send('ZCARD', MAIL.prioritized));
  return { state: { ...state, peak }, sentence: describe(state, longest), time };
}

const endOf = ({ jobs }: Run): number => Math.max(jobs.at(-1)!.started + DURATION, SPAN);

/** Plays the five minutes from the start. The drawing needs the whole run in advance, so it is simulated twice. */
function play(
  context: Context,
  topic: Topic,
  settings: Settings,
  earlier: Settings | undefined,
): Result<BusyWorkersState> {
  const previous = earlier && simulate(context, { ...earlier, seed: settings.seed });
  const state = { topic, run: simulate(context, settings), previous };
  let time = 0;
  function playUntil(end: number): void {
    for (; time < end; time += STEP) {
      const sentence = 'A job starts as soon as a worker is free. Otherwise, it joins the line.';
      context.moment({ state, sentence, time, ms: (STEP * 1000) / speedAt(time) });
    }
  }
  clearQueue(context.prepare);
  runQueue(context.send, settings, playUntil);
  playUntil(endOf(state.run));
  return showPeak(context, state, time);
}

/** Plays with new settings, and keeps the run that they replace for comparison. */
function change(context: ActionContext<BusyWorkersState>, changes: Partial<Settings>): Result<BusyWorkersState> {
  const { topic, run } = context.state;
  return play(context, topic, { ...run, ...changes }, run);
}

/** Shows a finished run. The first card starts from evenly spaced jobs, and the others from the line that it ends with. */
function open(context: Context, topic: Topic, usesWaitList?: true): Result<BusyWorkersState> {
  const run = simulate(context, {
    isRandom: topic !== 'arrivals',
    workers: 2,
    hasPriorities: false,
    seed: TYPICAL_SEED,
    usesWaitList,
  });
  return showPeak(context, { topic, run, previous: undefined }, endOf(run));
}

const TOPIC = oneOf<Topic>(['arrivals', 'workers', 'priorities']);

/** Workers that have just enough capacity for the jobs that arrive. */
export const busyWorkers: Scenario<BusyWorkersState, BusyWorkersActions> = {
  id: 'busy-workers',
  watch: () => [MAIL.wait, MAIL.prioritized],
  start: (context) => open(context, 'arrivals'),
  actions: {
    open: { params: [TOPIC], run: (context, topic) => open(context, topic, true) },
    arrivals: {
      params: [oneOf(['even', 'random'])],
      run: (context, kind) => change(context, { isRandom: kind === 'random' }),
    },
    workers: { params: [whole(2, 3)], run: (context, workers) => change(context, { workers }) },
    priorities: {
      params: [oneOf(['on', 'off'])],
      run: (context, setting) => change(context, { hasPriorities: setting === 'on' }),
    },
    // These two have no button, but links replay them.
    topic: { params: [TOPIC], run: (context, topic) => open(context, topic) },
    play: { params: [], run: ({ state, ...context }) => play(context, state.topic, state.run, state.previous) },
    shuffle: {
      params: [],
      run({ state: { topic, run, previous }, ...context }) {
        // Evenly spaced jobs have nothing to shuffle, so they become random.
        return play(
          context,
          topic,
          { ...run, isRandom: true, seed: run.seed + 1 },
          run.isRandom ? previous : undefined,
        );
      },
    },
  },
};
