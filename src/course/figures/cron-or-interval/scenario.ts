import cronSlots from 'virtual:cron-slots';
import { HOUR } from '#lib/time.ts';
import { MAIL, nextEverySlot } from '#engine/queue/index.ts';
import { scoredMembers, type ScoredMember, type Send } from '#engine/redis/index.ts';
import { oneOf, whole, type ActionContext, type Frame, type Result, type Scenario } from '#engine/replay/index.ts';
import { code, list } from '#lib/words.ts';
import { least } from 'd3-array';
import { CHANGES, JUMPS, berlinDay, berlinHour, type Change } from './berlin.ts';
import { EVERY, type Zone } from './schedulers.ts';

export interface CronOrIntervalState {
  readonly change: Change;
  readonly zone: Zone;
  /** In Unix ms. */
  readonly now: number;
  /** `backup` is always scheduled, but stays out of view until the reader asks for it. */
  readonly showsBackup: boolean;
}

export type CronOrIntervalActions = {
  /** In half hours from the start of the timeline. */
  now: readonly [halfHours: number];
  /** Goes to the next run that is in view. */
  step: readonly [];
  /** Like `step`, but it also stops at `backup` and reveals it. Released links use it. */
  next: readonly [];
  day: readonly [];
  change: readonly [Change];
  zone: readonly [Zone];
  backup: readonly ['shown' | 'hidden'];
};

const IDS = ['digest', 'report', 'backup'] as const;
export type SchedulerId = (typeof IDS)[number];

export const HALF_HOUR = HOUR / 2;
/** How long before the DST change the timeline starts. */
const BEFORE = 20 * HOUR;
const SPAN = 60 * HOUR;

/** The timeline's range, in Unix ms. */
export function spanOf(change: Change): { readonly from: number; readonly to: number } {
  const from = CHANGES[change] - BEFORE;
  return { from, to: from + SPAN };
}

/** A scheduler's slots, extending past both ends of the timeline, in Unix ms. */
export function slotsOf(
  id: SchedulerId,
  { change, zone }: Pick<CronOrIntervalState, 'change' | 'zone'>,
): readonly number[] {
  if (id !== 'report') return cronSlots[change][zone][id];
  // It was added at nine on a Thursday, and ran immediately.
  const slots = [cronSlots[change].berlin.digest[0]!];
  while (slots.length < 6) slots.push(nextEverySlot(slots.at(-1), { every: EVERY }, slots.at(-1)!).slot);
  return slots;
}

/** A scheduler's last two runs and its next one, in Unix ms. */
export function runsOf(
  id: SchedulerId,
  state: CronOrIntervalState,
): readonly [before: number, last: number, next: number] {
  const slots = slotsOf(id, state);
  const next = slots.findIndex((slot) => slot > state.now);
  return [slots[next - 2]!, slots[next - 1]!, slots[next]!];
}

/** The schedulers that are in view. */
export function shownIds({ showsBackup }: CronOrIntervalState): SchedulerId[] {
  return IDS.filter((id) => showsBackup || id !== 'backup');
}

/** The time of the next run that is in view, in Unix ms. */
export function nextShownRun(state: CronOrIntervalState): number {
  return Math.min(...shownIds(state).map((id) => runsOf(id, state)[2]));
}

/** Runs everything due by `state.now`. Each run updates its scheduler's entry. */
function runUntil({ send, prepare }: ActionContext<unknown>, state: CronOrIntervalState): Result<CronOrIntervalState> {
  const shown = shownIds(state);
  const running = shown.filter((id) => runsOf(id, state)[1] === state.now);
  for (const id of IDS) (running.includes(id) ? send : prepare)('ZADD', MAIL.repeat, runsOf(id, state)[2], id);
  const entries = shown.map((member) => ({ member, score: Number(send('ZSCORE', MAIL.repeat, member)) }));
  const head = least(entries, ({ score }) => score);
  return {
    state,
    time: state.now / 1000,
    sentence: `${berlinDay(state.now)}, ${berlinHour(state.now)} in Berlin: ${whatRuns(running, state) ?? nextUp(head!)}.`,
  };
}

function whatRuns(running: readonly SchedulerId[], state: CronOrIntervalState): string | undefined {
  const [first, ...others] = running;
  if (first === undefined) return undefined;
  if (others.length > 0) return `${list(running.map(code))} run`;
  const [before, last] = runsOf(first, state);
  return `${code(first)} runs, ${(last - before) / HOUR} h after its last run`;
}

function nextUp({ member, score }: ScoredMember): string {
  return `the next run is ${code(member)}, on ${berlinDay(score)} at ${berlinHour(score)}`;
}

/** Records moments for now, and for each run and clock change before `end`. */
function playUntil(context: ActionContext<CronOrIntervalState>, end: number): void {
  const { state, moment } = context;
  const change = CHANGES[state.change];
  const events = new Set([state.now, change, ...shownIds(state).flatMap((id) => slotsOf(id, state))]);
  for (const now of [...events].filter((time) => time >= state.now && time < end).toSorted((a, b) => a - b)) {
    const result = runUntil(context, { ...state, now });
    const sentence =
      now === change ? `On Sunday, Berlin’s clocks jump from ${JUMPS[state.change].join(' to ')}.` : result.sentence;
    // The clock stops at each event before it moves on to the next.
    if (now > state.now) moment({ ...result, sentence, ms: 1100 });
    moment({ ...result, sentence, ms: 500 });
  }
}

/** Plays to tomorrow evening, when all of that day's runs are over. */
function skipDay(context: ActionContext<CronOrIntervalState>): Result<CronOrIntervalState> {
  const { change, now } = context.state;
  const { to } = spanOf(change);
  const end = berlinDay(now) === 'Saturday' ? to - 24 * HOUR : to;
  playUntil(context, end);
  const { state, time } = runUntil(context, { ...context.state, now: end });
  const runs = (['digest', 'report'] as const).map((id) => {
    const [before, last] = runsOf(id, state);
    return `${code(id)} ran at ${berlinHour(last)} after ${(last - before) / HOUR} hours`;
  });
  return { state, time, sentence: `On ${berlinDay(state.now)}, ${list(runs)}.` };
}

function setZone(context: ActionContext<CronOrIntervalState>, zone: Zone): Result<CronOrIntervalState> {
  const { state, time } = runUntil(context, { ...context.state, zone });
  const [saturday, sunday] = slotsOf('digest', state)
    .filter((slot) => slot > spanOf(state.change).from)
    .map(berlinHour);
  const notice = state.now > spanOf(state.change).from ? 'The weekend is replayed. ' : '';
  const effect =
    saturday === sunday
      ? `The pattern follows Berlin’s clocks, so ${code('digest')} stays at ${sunday}.`
      : `UTC has no clock change, so ${code('digest')} at 09:00 UTC moves from ${saturday} to ${sunday} in Berlin.`;
  return { state, time, sentence: notice + effect };
}

/** Moves to a later state, unless it is past the end of the timeline. */
function advance(context: ActionContext<CronOrIntervalState>, to: CronOrIntervalState): Result<CronOrIntervalState> {
  const { state } = context;
  if (to.now <= spanOf(state.change).to) return runUntil(context, to);
  return { state, time: state.now / 1000, sentence: 'The timeline ends here. Reset to start again.' };
}

function readHead(send: Send): ScoredMember {
  return scoredMembers(send('ZRANGE', MAIL.repeat, 0, 0, 'WITHSCORES'))[0]!;
}

/** The Berlin time of a scheduler's last run. */
function lastHour({ state }: Frame<CronOrIntervalState>, id: SchedulerId): string {
  return berlinHour(runsOf(id, state)[1]);
}

/** Whether the clock change has moved `report` from its usual time yet. */
export function hasShifted(frame: Frame<CronOrIntervalState>): boolean {
  return lastHour(frame, 'report') !== '09:00';
}

/** Two cron patterns and an interval across a DST change. */
export const cronOrInterval: Scenario<CronOrIntervalState, CronOrIntervalActions> = {
  id: 'cron-or-interval',
  watch: () => [MAIL.repeat],
  now: ({ now }) => now,
  start(context) {
    const { state, time } = runUntil(context, {
      change: 'march',
      zone: 'berlin',
      now: spanOf('march').from,
      showsBackup: false,
    });
    return { state, time, sentence: 'On Saturday, `digest` and `report` both run at 09:00.' };
  },
  interrupt: ({ state }, seconds) => ({ ...state, now: Math.min(seconds * 1000, spanOf(state.change).to) }),
  actions: {
    now: {
      params: [whole(0, SPAN / HALF_HOUR)],
      continuous: true,
      run: (context, halfHours) =>
        runUntil(context, { ...context.state, now: spanOf(context.state.change).from + halfHours * HALF_HOUR }),
    },
    step: { params: [], run: (context) => advance(context, { ...context.state, now: nextShownRun(context.state) }) },
    next: {
      params: [],
      run(context) {
        const { state } = context;
        const { member, score } = readHead(context.prepare);
        return advance(context, { ...state, now: score, showsBackup: state.showsBackup || member === 'backup' });
      },
    },
    day: { params: [], run: skipDay },
    change: {
      params: [oneOf({ march: 'March', october: 'October' })],
      run: (context, change) => runUntil(context, { ...context.state, change, now: spanOf(change).from }),
    },
    zone: {
      params: [oneOf({ berlin: 'Europe/Berlin', utc: 'Unset (UTC)' })],
      run: setZone,
    },
    backup: {
      params: [oneOf(['shown', 'hidden'])],
      run: (context, view) => runUntil(context, { ...context.state, showsBackup: view === 'shown' }),
    },
  },
  goals: [
    {
      name: 'eight',
      text: 'Choose October in Options, and go on to Sunday.',
      isReached: (frame) => lastHour(frame, 'report') === '08:00',
    },
    {
      name: 'eleven',
      text: 'Choose March and UTC in Options, and go on to Sunday.',
      isReached: (frame) => lastHour(frame, 'digest') === '11:00',
    },
  ],
};
