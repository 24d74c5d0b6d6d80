import { jobKey, MAIL } from '#engine/queue/index.ts';
import { setCommands } from '#engine/redis/index.ts';
import { oneOf, whole } from '#engine/replay/index.ts';
import prebuiltRuns from 'virtual:lab-runs/stalled-job';
import { labScenario, type LabState } from '../shared/scenarios/lab-scenario.ts';
import { beatsOf } from './beats.ts';
import { COMPLETED, FAULT_RANGE, simulation, timelineSeconds, type Settings, type Summary } from './simulation.ts';

export type StalledState = LabState<Settings, Summary>;

export interface StalledActions {
  kill: readonly [];
  freeze: readonly [];
  sigterm: readonly [];
  at: readonly [second: number];
  lock: readonly [seconds: '10' | '30' | '60'];
  interval: readonly [seconds: '10' | '30'];
}

const LOCK = `${jobKey(MAIL, 'invoice')}:lock`;

/** Whole seconds from the fault to the second run, or Infinity if there is none. */
export const recoverySeconds = ({ settings, run }: StalledState): number =>
  Math.round((run.attempts[1]?.from ?? Infinity) - settings.at);

function describe(state: StalledState): string {
  const { fault } = state.settings;
  const { error } = state.run;
  switch (fault) {
    case 'none':
      return 'Worker A keeps renewing its lock, so `invoice` runs once.';
    case 'kill':
      return `The lock expires, and worker B restarts the job ${recoverySeconds(state)} s after the crash.`;
    case 'sigterm':
      return 'Worker A awaits `close()`, so it finishes the job before it exits.';
    case 'freeze':
      return error
        ? 'The lock expires while worker A is frozen, so `invoice` runs twice.'
        : 'Worker A resumes before its lock expires, so `invoice` runs once.';
  }
}

export const stalledJob = labScenario<Settings, Summary, StalledActions>({
  id: 'stalled-job',
  simulation,
  prebuiltRuns,
  commands: () => setCommands,
  watch: () => [COMPLETED],
  actions: {
    kill: { params: [], update: (settings) => ({ ...settings, fault: 'kill' }) },
    freeze: { params: [], update: (settings) => ({ ...settings, fault: 'freeze' }) },
    sigterm: { params: [], update: (settings) => ({ ...settings, fault: 'sigterm' }) },
    at: {
      params: [whole(FAULT_RANGE.min, FAULT_RANGE.max)],
      continuous: true,
      update: (settings, at) => ({ ...settings, at, fault: settings.fault === 'none' ? 'kill' : settings.fault }),
    },
    lock: {
      params: [oneOf({ '10': '10 s', '30': '30 s', '60': '60 s' })],
      update: (settings, seconds) => ({ ...settings, lockDuration: Number(seconds) }),
    },
    interval: {
      params: [oneOf({ '10': '10 s', '30': '30 s' })],
      update: (settings, seconds) => ({ ...settings, stalledInterval: Number(seconds) }),
    },
  },
  show({ state, send, prepare, moment }) {
    const { settings, run } = state;
    const end = timelineSeconds(settings);
    const unsent = [...run.commands];
    function sendUntil(time: number): void {
      while (unsent[0] && unsent[0][0] <= time) send(...unsent.shift()!.slice(1));
    }
    const beats = beatsOf(settings, run);
    for (const [index, { time, sentence, isExpiry }] of beats.entries()) {
      sendUntil(time);
      if (isExpiry) {
        // This simulator's clock stands still, so it would never expire the lock itself.
        prepare('DEL', LOCK);
        send('EXISTS', LOCK);
      }
      const seconds = (beats[index + 1]?.time ?? end) - time;
      moment({ state, time, sentence, ms: Math.min(Math.max(seconds * 60, 1200), 1600) });
    }
    sendUntil(Infinity);
    return { state, time: end, sentence: describe(state) };
  },
  goals: [
    {
      name: 'quick-recovery',
      text: 'Kill worker A, then set both times in Options to 10 s.',
      isReached: ({ state }) => state.settings.fault === 'kill' && recoverySeconds(state) <= 30,
    },
    {
      name: 'overlap',
      text: 'Freeze worker A early, so that both run the job at once.',
      isReached: ({ state: { run } }) => (run.attempts[1]?.from ?? Infinity) < run.attempts[0].to,
    },
    {
      name: 'survive-freeze',
      text: 'Change an option so that a frozen worker keeps its job.',
      isReached: ({ state: { settings, run } }) => settings.fault === 'freeze' && run.attempts.length === 1,
    },
  ],
});
