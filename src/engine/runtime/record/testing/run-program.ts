import { expect } from 'vitest';
import type { RunResult } from '../../run-result.ts';
import { DEFAULT_SETTINGS, type Fault, type RunSpec } from '../../run-spec.ts';
import { run } from '../../run.ts';

const PRELUDE = `
import { DelayedError, FlowProducer, Queue, UnrecoverableError, WaitingChildrenError, Worker } from 'bullmq';
import Redis from 'ioredis';
import { setTimeout as sleep } from 'node:timers/promises';
const options = { connection: {}, prefix: '{app}:v2' };
const queue = new Queue('mail', options);
const add = (opts) => queue.add('email', {}, opts);
const work = (handler = () => sleep(1000), opts) => new Worker('mail', handler, { ...options, ...opts });
const fail = async () => { throw new Error('down'); };
`;

/** Runs each source for two minutes as `0.js`, `1.js` and so on, with the prelude's names in scope. */
export async function runProgram(
  sources: readonly string[],
  faults: readonly Fault[] = [],
): Promise<{ spec: RunSpec; result: RunResult }> {
  const files = sources.map((source, i) => ({ name: `${i}.js`, source: PRELUDE + source }));
  const spec = { ...DEFAULT_SETTINGS, duration: 120_000, files, faults };
  const result = await run(spec);
  expect(result.errors).toEqual([]);
  return { spec, result };
}
