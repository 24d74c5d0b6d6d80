import { DEFAULT_SETTINGS, type RunResult, type RunSpec } from '#engine/runtime/index.ts';
import type { Incident } from './incident.ts';

/** What the broken program had done by the time the reader was called. Times are in Unix ms. */
export interface Scene {
  /** With its prefix. */
  readonly queue: string;
  readonly startTime: number;
  readonly now: number;
  readonly logs: readonly { readonly time: number; readonly text: string }[];
  /** Replaying these rebuilds the keys. Read them with `decodeWrite`. */
  readonly writes: readonly string[];
}

/** Complaints and evidence describe this run. */
const SEED = 1;

/** Runs the broken program up to the moment of the call. Rejects if `run` does, or if the program crashes. */
export async function recordScene(
  { exercise, queue, calledAt }: Incident,
  run: (spec: RunSpec) => Promise<RunResult>,
): Promise<Scene> {
  const files = [exercise.harness, exercise.starter];
  const spec = { ...DEFAULT_SETTINGS, ...exercise.settings(SEED), files, seed: SEED, duration: calledAt };
  const { lines, errors, record } = await run(spec);
  if (errors[0]) throw new Error(`The incident could not be replayed. ${errors[0].message}`);
  const { startTime } = spec;
  const logs = lines.map(({ at, text }) => ({ time: startTime + at, text }));
  return { queue, startTime, now: startTime + calledAt, logs, writes: record.writes };
}
