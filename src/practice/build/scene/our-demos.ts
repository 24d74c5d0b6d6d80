/** Our solution to each step, recorded at build time. */
import { recordDemo } from '#engine/checker/execution.ts';
import type { Demo } from '#engine/checker/index.ts';
import { fileBefore } from '../steps/index.ts';

/** @param step from 1 to 6 */
export const recordOurs = (step: number): Promise<Demo> => recordDemo({ file: fileBefore(step + 1), step });
