import { jobKey, MAIL } from '#emq/keys.ts';
import { DEFAULT_SETTINGS } from '#lab/runtime/run-spec.ts';
import prebuiltRuns from 'virtual:lab-runs/count-or-age';
import { labScenario } from '../shared/scenarios/lab-scenario.ts';
import { evaluateAlert, waitingAt, type Metric, type MonitorState } from './metrics.ts';
import { simulation, TIMES, type Settings, type Wait } from './simulation.ts';

export interface MonitorActions {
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
  const { hasFalseAlarm, caughtAfter } = evaluateAlert(state, metric);
  if (!state.settings.isKilled) return hasFalseAlarm ? 'fires for a harmless burst' : 'doesn’t fire';
  if (caughtAfter === undefined) return hasFalseAlarm ? 'fires only for the burst' : 'never fires';
  return hasFalseAlarm ? 'fires both times' : 'fires only for the outage';
}

/** One run of a real worker, watched by an alert on the job count and an alert on the oldest job's age. */
export const countOrAge = labScenario<Settings, readonly Wait[], MonitorActions>({
  id: 'count-or-age',
  simulation,
  prebuiltRuns,
  watch: () => [MAIL.wait],
  actions: {
    kill: { params: [], update: (settings) => ({ ...settings, isKilled: true, now: TIMES.end }) },
    spare: { params: [], update: (settings) => ({ ...settings, isKilled: false, now: TIMES.peak }) },
    now: { params: [RANGES.now], continuous: true, update: (settings, now) => ({ ...settings, now }) },
    count: { params: [RANGES.count], continuous: true, update: (settings, count) => ({ ...settings, count }) },
    age: { params: [RANGES.age], continuous: true, update: (settings, age) => ({ ...settings, age }) },
  },
  show({ state, prepare, send }) {
    for (const [id, from] of waitingAt(state.run, state.settings.now)) {
      prepare('HSET', jobKey(MAIL, id), 'timestamp', DEFAULT_SETTINGS.startTime + from);
      prepare('LPUSH', MAIL.wait, id);
    }
    send('LLEN', MAIL.wait);
    const [oldest] = send('LRANGE', MAIL.wait, -1, -1) as string[];
    if (oldest) send('HGET', jobKey(MAIL, oldest), 'timestamp');
    return `The count alert ${describeAlert(state, 'count')}. The age alert ${describeAlert(state, 'age')}.`;
  },
  goals: [
    {
      name: 'count-catches',
      text: 'Make the count alert catch the outage.',
      isReached: ({ state }) => evaluateAlert(state, 'count').caughtAfter !== undefined,
    },
    {
      name: 'fast-and-quiet',
      text: 'Catch the outage within 60 s, with no false alarms.',
      isReached({ state }) {
        const alerts = [evaluateAlert(state, 'count'), evaluateAlert(state, 'age')];
        return (
          alerts.every(({ hasFalseAlarm }) => !hasFalseAlarm) &&
          alerts.some(({ caughtAfter = Infinity }) => caughtAfter <= 60)
        );
      },
    },
  ],
});
