/** A passed step of "Build a queue" is stored as the challenge `build/NAME`, which progress format 2 already allows. */
import { markReached, pageProgress, type Progress } from './progress.ts';

export const BUILD_PATH = '/build/';

export const markStepPassed = (progress: Progress, name: string): Progress =>
  markReached(progress, BUILD_PATH, `build/${name}`);

export const isStepPassed = (progress: Progress, name: string): boolean =>
  pageProgress(progress, BUILD_PATH).goals.includes(`build/${name}`);
