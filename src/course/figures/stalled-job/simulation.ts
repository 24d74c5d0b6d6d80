import { MAIL } from '#engine/queue/index.ts';
import {
  decodeWrite,
  DEFAULT_SETTINGS,
  splitKey,
  type RunResult,
  type RunSpec,
  type Write,
} from '#engine/runtime/index.ts';
import { range } from 'd3-array';
import type { LabSimulation } from '../shared/scenarios/lab-simulation.ts';

/** Times are in seconds, counted from when the job is added. */
export interface Settings {
  readonly fault: 'none' | 'kill' | 'freeze' | 'sigterm';
  readonly at: number;
  readonly lockDuration: number;
  readonly stalledInterval: number;
}

export interface Period {
  readonly from: number;
  readonly to: number;
}

export interface Attempt extends Period {
  /** When the worker took the lock, then each renewal. */
  readonly lockedAt: readonly number[];
  /** When the lock expired or was released. */
  readonly unlockedAt: number;
}

export interface Summary {
  /** Worker A’s run, then worker B’s if the job stalled. */
  readonly attempts: readonly [Attempt, Attempt?];
  readonly checks: readonly number[];
  /** When the job was in the `stalled` set. */
  readonly marks: readonly Period[];
  /** The start of the error that worker A got when it tried to complete the job. */
  readonly error: string | undefined;
  readonly commands: readonly (readonly [at: number, ...words: string[]])[];
}

export const JOB_SECONDS = 40;
export const FREEZE_SECONDS = 32;
/** The seconds at which the reader can interrupt worker A. */
export const FAULT_RANGE = { min: 2, max: JOB_SECONDS - 2 } as const;
export const COMPLETED = MAIL.completed;

/** In ms. B starts first, so it runs the checks. A has been blocked for longer when the job arrives, so it takes it. */
const STARTS = { B: 0, A: 4400, producer: 12_000 };
const LOGGED_KEYS = new Set(['wait', 'active', 'lock', 'stalled', 'completed']);

const PRODUCER = `
import { Queue } from 'bullmq';
await new Queue('mail', { connection: {}, prefix: 'emq' }).add('invoice', {}, { jobId: 'invoice' });`;

/** Worker A pauses once its result is rejected. Otherwise it could take the recovered job before B does. */
const workerSource = ({ lockDuration, stalledInterval }: Settings): string => `
import { Worker } from 'bullmq';
import { setTimeout as sleep } from 'node:timers/promises';
const worker = new Worker('mail', async () => {
  for (let second = 0; second < ${JOB_SECONDS}; second++) await sleep(1000);
  console.log('finished');
}, { connection: {}, prefix: 'emq', lockDuration: ${lockDuration * 1000}, stalledInterval: ${stalledInterval * 1000} });
worker.on('error', ({ message }) => {
  console.error(message);
  if (message.includes('moveToFinished')) worker.pause(true);
});
process.on('SIGTERM', () => worker.close());`;

/** Long enough for the second run to finish, whenever the fault happens. */
export const timelineSeconds = ({ lockDuration }: Settings): number => 90 + Math.max(lockDuration, 30);

function spec(settings: Settings): RunSpec {
  const { fault: kind, at } = settings;
  const target = { process: 'A', at: STARTS.producer + at * 1000 };
  return {
    ...DEFAULT_SETTINGS,
    duration: STARTS.producer + timelineSeconds(settings) * 1000,
    files: Object.entries(STARTS).map(([name, startAt]) => ({
      name,
      startAt,
      source: name === 'producer' ? PRODUCER : workerSource(settings),
    })),
    faults:
      kind === 'none' ? [] : [kind === 'freeze' ? { ...target, kind, ms: FREEZE_SECONDS * 1000 } : { ...target, kind }],
  };
}

const toSeconds = (ms: number): number => Math.round((ms - STARTS.producer) / 100) / 10;
const keyOf = ({ words }: Write): string => splitKey(words[1]!)[1];

function markedPeriods(writes: readonly Write[]): Period[] {
  const periods: Period[] = [];
  const changes = writes.filter((write) => keyOf(write) === 'stalled');
  for (const [index, { words, at }] of changes.entries()) {
    if (words[0] !== 'SADD') continue;
    // A check that finds the lock empties the set and marks the job again.
    const from = periods.at(-1)?.to === toSeconds(at) ? periods.pop()!.from : toSeconds(at);
    periods.push({ from, to: toSeconds(changes[index + 1]?.at ?? at) });
  }
  return periods;
}

function summarise({ record, lines, processes }: RunResult): Summary {
  const writes = record.writes.map(decodeWrite).filter(({ at }) => at >= STARTS.producer);
  const [first, second] = record.jobs[0]!.spans.filter(({ state }) => state === 'active').map(
    ({ process, from }): Attempt => {
      const lockWrites = writes.filter((write) => write.process === process && keyOf(write) === 'lock');
      const last = lockWrites.at(-1)!;
      const finished = lines.find((line) => line.process === process && line.stream === 'stdout');
      return {
        from: toSeconds(from),
        to: toSeconds(finished?.at ?? processes.find(({ name }) => name === process)!.endedAt!),
        lockedAt: lockWrites.filter(({ words }) => words[0] === 'SET').map(({ at }) => toSeconds(at)),
        unlockedAt: toSeconds(last.at + (last.words[0] === 'SET' ? Number(last.words.at(-1)) : 0)),
      };
    },
  );
  return {
    attempts: second ? [first!, second] : [first!],
    checks: writes.filter((write) => keyOf(write) === 'stalled-check').map(({ at }) => toSeconds(at)),
    marks: markedPeriods(writes),
    error: lines.find(({ text }) => text.includes('moveToFinished'))?.text.split(' for job')[0],
    commands: writes
      .filter((write) => LOGGED_KEYS.has(keyOf(write)) || write.words[2] === 'stc')
      .map(({ at, words }): Summary['commands'][number] => [toSeconds(at), ...words]),
  };
}

const INITIAL: Settings = { fault: 'none', at: 25, lockDuration: 30, stalledInterval: 30 };

export const simulation: LabSimulation<Settings, Summary> = {
  // Every position of the handle, so that the drawing follows a drag. The runs are alike, so they compress well.
  prebuilt: [
    INITIAL,
    // SIGTERM looks the same wherever the handle is.
    { ...INITIAL, fault: 'sigterm' },
    ...(['kill', 'freeze'] as const).flatMap((fault) =>
      range(FAULT_RANGE.min, FAULT_RANGE.max + 1).map((at) => ({ ...INITIAL, fault, at })),
    ),
  ],
  spec,
  summarise,
};
