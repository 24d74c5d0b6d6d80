/** Our solution to each step, recorded at build time. */
import { recordDemo } from '#engine/checker/execution.ts';
import type { Demo } from '#engine/checker/index.ts';
import { fileBefore } from '../steps/index.ts';

/** Records our solution to a step. Steps are numbered from 1. */
export const recordOurs = (step: number): Promise<Demo> => recordDemo({ file: fileBefore(step + 1), step });
