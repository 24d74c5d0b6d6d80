import { MAIL } from '#engine/queue/index.ts';
import { whole, type ActionContext, type Result, type Scenario } from '#engine/replay/index.ts';
import { formatSeconds } from '#lib/time.ts';
import { list } from '#lib/words.ts';
import { OPENS } from '../shared/data/jobs.ts';
import {
  END,
  EVERY,
  mostAtOnce,
  numberOf,
  runsOf,
  skippedSlots,
  slotsSkippedLater,
  type Plan,
  type Run,
} from './runs.ts';

export interface CadenceState extends Plan {
  /** The runs started so far. */
  readonly runs: readonly Run[];
  /** Whether the reader has set an outage, even one of no length. Its handle is hidden until then. */
  readonly hasOutage: boolean;
}

export type CadenceActions = {
  take: readonly [];
  play: readonly [];
  /** In s. */
  length: readonly [seconds: number];
  /** In s. */
  absence: readonly [seconds: number];
  concurrency: readonly [number];
};

const ID = 'digest';

/** How long one interval takes to play, in ms. */
const PACE = 1000;

const nameRuns = (slots: readonly number[], noun = 'run'): string =>
  `${noun}${slots.length === 1 ? '' : 's'} ${list(slots.map((slot) => String(numberOf(slot))))}`;

/** Names the slots that are skipped and those that will be, as in “runs 4 and 5 are skipped. Run 8 will be skipped too”. */
function describeSkipped(slots: readonly number[], later: readonly number[] = []): string {
  if (slots.length === 0) return later.length === 0 ? 'no run is skipped' : `${nameRuns(later)} will be skipped`;
  const skipped = `${nameRuns(slots)} ${slots.length === 1 ? 'is' : 'are'} skipped`;
  return later.length === 0 ? skipped : `${skipped}. ${nameRuns(later, 'Run')} will be skipped too`;
}

/** The settings that shaped a whole timeline, and their effect. */
function summarise(plan: Plan, runs: readonly Run[]): string {
  const { length, absence } = plan;
  const [skipped, later] = [skippedSlots(runs), slotsSkippedLater(plan)];
  const [peak, takes] = [mostAtOnce(runs), formatSeconds(length)];
  const effect = `${peak > 1 ? `up to ${peak} overlap and ` : ''}${describeSkipped(skipped, later)}`;
  if (absence > 0) {
    const outage = `an outage of ${formatSeconds(absence)}`;
    return length > EVERY ? `With ${outage} and each run taking ${takes}, ${effect}.` : `After ${outage}, ${effect}.`;
  }
  if (length <= EVERY) return `Runs take ${takes}, so each one starts on time.`;
  const link = peak > 1 || skipped.length + later.length > 0 ? 'so' : 'so some start late, although';
  return `Runs take ${takes} but are still due every ${formatSeconds(EVERY)}, ${link} ${effect}.`;
}

/** Starts a run, which overwrites its slot with the following one. @returns the result as the next run is about to start */
function startRun(
  { send, moment }: ActionContext<CadenceState>,
  state: CadenceState,
): { readonly sentence: string; readonly time: number } {
  const run = state.runs.at(-1)!;
  send('ZSCORE', MAIL.repeat, ID);
  send('ZADD', MAIL.repeat, run.next, ID);
  const late = run.taken === run.slot ? 'on time' : `${formatSeconds(run.taken - run.slot)} late`;
  const skipped = skippedSlots([run]);
  const hasSkipped = skipped.length > 0;
  const subject = state.absence > 0 && run.slot === OPENS ? 'After the outage, run' : 'Run';
  const sentence = `${subject} ${numberOf(run.slot)} starts ${late}${hasSkipped ? `, so ${describeSkipped(skipped)}` : ''}.`;
  const until = runsOf(state)[state.runs.length]?.taken ?? END;
  const least = hasSkipped ? 1500 : 400;
  moment({ state, sentence, time: run.taken, ms: Math.max(((until - run.taken) / EVERY) * PACE, least) });
  return { sentence: sentence.replace('starts', 'started'), time: until };
}

function take(context: ActionContext<CadenceState>): Result<CadenceState> {
  const { state } = context;
  const runs = runsOf(state).slice(0, state.runs.length + 1);
  if (runs.length === state.runs.length) return { state, sentence: 'The timeline ends here.', time: END };
  const next = { ...state, runs };
  return { state: next, ...startRun(context, next) };
}

/** Plays the whole timeline from the start, with any new settings. */
function play(context: ActionContext<CadenceState>, changed: Partial<CadenceState> = {}): Result<CadenceState> {
  const plan = { ...context.state, ...changed };
  const runs = runsOf(plan);
  context.send('ZADD', MAIL.repeat, OPENS, ID);
  if (plan.absence > 0) {
    context.moment({
      state: { ...plan, runs: [] },
      sentence: 'The worker is down, so run 1 has to wait until the outage ends.',
      time: OPENS,
      ms: (plan.absence / EVERY) * PACE,
    });
  }
  for (const index of runs.keys()) startRun(context, { ...plan, runs: runs.slice(0, index + 1) });
  return { state: { ...plan, runs }, sentence: summarise(plan, runs), time: END };
}

/** An interval schedule whose worker can be slow, late or concurrent. */
export const cadence: Scenario<CadenceState, CadenceActions> = {
  id: 'cadence',
  watch: () => [MAIL.repeat],
  start({ send }) {
    send('ZADD', MAIL.repeat, OPENS, ID);
    return {
      state: { length: 90_000, absence: 0, concurrency: 1, runs: [], hasOutage: false },
      sentence: '`digest` is due every 60 s, but each run takes 90 s.',
      time: OPENS,
    };
  },
  actions: {
    take: { params: [], run: take },
    play: { params: [], run: (context) => play(context) },
    length: {
      params: [whole(5, 240)],
      continuous: true,
      run: (context, seconds) => play(context, { length: seconds * 1000 }),
    },
    absence: {
      params: [whole(0, 300)],
      continuous: true,
      run: (context, seconds) => play(context, { absence: seconds * 1000, hasOutage: true }),
    },
    concurrency: {
      params: [whole(1, 3)],
      immediate: true,
      run: (context, concurrency) => play(context, { concurrency }),
    },
  },
  goals: [
    {
      name: 'three',
      text: 'Drag the round handle until three runs overlap.',
      isReached: ({ state }) => mostAtOnce(state.runs) === 3,
    },
    {
      name: 'skip-one',
      text: 'Run one at a time, and drag until only one run is skipped.',
      isReached: ({ state }) =>
        state.concurrency === 1 &&
        state.runs.length === runsOf(state).length &&
        skippedSlots(state.runs).length + slotsSkippedLater(state).length === 1,
    },
  ],
};
