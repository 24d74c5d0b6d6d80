import { jobKey, MAIL } from '#engine/queue/index.ts';
import { DEFAULT_SETTINGS } from '#engine/runtime/index.ts';
import prebuiltRuns from 'virtual:lab-runs/count-or-age';
import { labScenario } from '../shared/scenarios/lab-scenario.ts';
import { evaluateAlert, METRICS, waitingAt, type Metric, type MonitorState } from './metrics.ts';
import { simulation, TIMES, type Settings, type Wait } from './simulation.ts';

export interface MonitorActions {
  crash: readonly [];
  rewind: readonly [];
  kill: readonly [];
  spare: readonly [];
  now: readonly [second: number];
  count: readonly [jobs: number];
  age: readonly [seconds: number];
}

export const RANGES = {
  now: { min: 0, max: TIMES.end },
  count: { min: 1, max: 34 },
  age: { min: 5, max: 150 },
} as const;

function describeAlert(state: MonitorState, metric: Metric): string {
  const { falseAlarmAt, caughtAfter } = evaluateAlert(state, metric);
  const hasFalseAlarm = falseAlarmAt !== undefined;
  if (caughtAfter !== undefined) return hasFalseAlarm ? 'fires both times' : `fires ${caughtAfter} s into the outage`;
  if (hasFalseAlarm) return state.settings.isKilled ? 'fires only for the burst' : 'fires for a harmless burst';
  return 'stays quiet';
}

/** What happens between the start of playback and the playhead, by second. */
function beatsOf(state: MonitorState): (readonly [second: number, sentence: string])[] {
  if (!state.settings.isKilled) return [];
  const beats = new Map<number, string>([
    [TIMES.peak, 'The worker is healthy, and it works through the burst.'],
    [TIMES.calm, 'The queue is empty, and few jobs arrive.'],
    [TIMES.kill, 'The worker dies in a quiet period.'],
  ]);
  for (const [, added] of waitingAt(state.run, TIMES.end))
    beats.set(Math.ceil(added / 1000), 'Few jobs arrive, so the count stays low, but the oldest keeps ageing.');
  for (const metric of METRICS) {
    const { falseAlarmAt = 0, caughtAfter } = evaluateAlert(state, metric);
    if (falseAlarmAt > TIMES.peak) beats.set(falseAlarmAt, `The ${metric} alert fires, although nothing is wrong.`);
    if (caughtAfter !== undefined) beats.set(TIMES.kill + caughtAfter, `The ${metric} alert catches the outage.`);
  }
  const { from, now } = state.settings;
  return [...beats].filter(([second]) => from <= second && second < now).toSorted(([a], [b]) => a - b);
}

/** One run of a real worker, watched by an alert on the job count and an alert on the oldest job's age. */
export const countOrAge = labScenario<Settings, readonly Wait[], MonitorActions>({
  id: 'count-or-age',
  simulation,
  prebuiltRuns,
  watch: () => [MAIL.wait],
  actions: {
    crash: { params: [], update: (settings) => ({ ...settings, isKilled: true, from: TIMES.kill, now: TIMES.end }) },
    rewind: { params: [], update: (settings) => ({ ...settings, isKilled: false, now: TIMES.kill }) },
    // These two have no button, but links replay them.
    kill: { params: [], update: (settings) => ({ ...settings, isKilled: true, from: TIMES.peak, now: TIMES.end }) },
    spare: { params: [], update: (settings) => ({ ...settings, isKilled: false, now: TIMES.peak }) },
    now: { params: [RANGES.now], continuous: true, update: (settings, now) => ({ ...settings, now }) },
    count: { params: [RANGES.count], continuous: true, update: (settings, count) => ({ ...settings, count }) },
    age: { params: [RANGES.age], continuous: true, update: (settings, age) => ({ ...settings, age }) },
  },
  show({ state, prepare, send, moment }) {
    let jobKeys: string[] = [];
    /** Rebuilds the queue as it was at that second, and reads both metrics. */
    function measure(second: number): void {
      const waiting = waitingAt(state.run, second);
      prepare('DEL', MAIL.wait, ...jobKeys);
      jobKeys = waiting.map(([id]) => jobKey(MAIL, id));
      for (const [id, from] of waiting) {
        prepare('HSET', jobKey(MAIL, id), 'timestamp', DEFAULT_SETTINGS.startTime + from);
        prepare('LPUSH', MAIL.wait, id);
      }
      send('LLEN', MAIL.wait);
      const [oldest] = send('LRANGE', MAIL.wait, -1, -1) as string[];
      if (oldest) send('HGET', jobKey(MAIL, oldest), 'timestamp');
    }
    for (const [now, sentence] of beatsOf(state)) {
      measure(now);
      moment({ state: { ...state, settings: { ...state.settings, now } }, time: now, sentence, ms: 1100 });
    }
    measure(state.settings.now);
    const sentence = `The count alert ${describeAlert(state, 'count')}. The age alert ${describeAlert(state, 'age')}.`;
    return { state, time: state.settings.now, sentence };
  },
  goals: [
    {
      name: 'count-catches',
      text: 'Drag the count threshold down until it catches the outage.',
      isReached: ({ state }) => evaluateAlert(state, 'count').caughtAfter !== undefined,
    },
    {
      name: 'fast-and-quiet',
      text: 'Drag the thresholds to catch the outage within 60 s, with no false alarm.',
      isReached({ state }) {
        const alerts = METRICS.map((metric) => evaluateAlert(state, metric));
        return (
          alerts.every(({ falseAlarmAt }) => falseAlarmAt === undefined) &&
          alerts.some(({ caughtAfter = Infinity }) => caughtAfter <= 60)
        );
      },
    },
  ],
});
