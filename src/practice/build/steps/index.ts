import type { ProgramFile } from '#engine/runtime/index.ts';
import { crashes } from './crashes/index.ts';
import { fifo } from './fifo/index.ts';
import { priority } from './priority/index.ts';
import { runLater } from './run-later/index.ts';
import { sleep } from './sleep/index.ts';
import starter from './starter.js?raw';
import type { Step } from './step.ts';
import { twoWorkers } from './two-workers/index.ts';

export const STEPS: readonly Step[] = [runLater, twoWorkers, sleep, priority, fifo, crashes];

/** Returns our code as it is before a step, which is the previous step's solution. Steps are numbered from 1. */
export function fileBefore(step: number): ProgramFile {
  return { name: 'queue.js', source: STEPS[step - 2]?.solution ?? starter };
}
