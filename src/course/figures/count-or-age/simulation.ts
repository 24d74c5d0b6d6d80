import { DEFAULT_SETTINGS } from '#engine/runtime/index.ts';
import type { LabSimulation } from '../shared/scenarios/lab-simulation.ts';

/** In seconds since the start of the run. */
export const TIMES = { burst: 20, peak: 28, calm: 60, kill: 150, end: 300 } as const;

export interface Settings {
  readonly isKilled: boolean;
  /** Where playback starts and where the playhead is, in seconds. */
  readonly from: number;
  readonly now: number;
  /** The alert thresholds, in jobs and in seconds. */
  readonly count: number;
  readonly age: number;
}

/** A job's time in the wait list, in ms since the start. `to` is null if no worker took it. */
export type Wait = readonly [id: string, from: number, to: number | null];

const PRODUCER = `
import { Queue } from 'bullmq';
const queue = new Queue('mail', { connection: {}, prefix: 'emq' });
const add = () => queue.add('email', {});
setInterval(add, 39_900);
for (let i = 0; i < 38; i++) setTimeout(add, ${TIMES.burst * 1000} + 200 * i);
`;

const WORKER = `
import { Worker } from 'bullmq';
import { setTimeout } from 'node:timers/promises';
new Worker('mail', () => setTimeout(1000), { connection: {}, prefix: 'emq' });
`;

const INITIAL: Settings = { isKilled: false, from: TIMES.peak, now: TIMES.peak, count: 15, age: 70 };

export const simulation: LabSimulation<Settings, readonly Wait[]> = {
  prebuilt: [INITIAL, { ...INITIAL, isKilled: true }],
  spec: ({ isKilled }) => ({
    ...DEFAULT_SETTINGS,
    duration: TIMES.end * 1000,
    files: [
      { name: 'producer.js', source: PRODUCER },
      { name: 'worker.js', source: WORKER },
    ],
    faults: isKilled ? [{ kind: 'kill', process: 'worker.js', at: TIMES.kill * 1000 }] : [],
  }),
  summarise: ({ record }) =>
    record.jobs.flatMap(({ id, spans }) =>
      spans.filter(({ state }) => state === 'waiting').map(({ from, to }): Wait => [id, from, to ?? null]),
    ),
};
