/** A solved level of "Write the score" is stored as the challenge `score/level-N`, which progress format 2 already allows. */
import { markReached, pageProgress, type Progress } from './progress.ts';

export const SCORE_PATH = '/score/';

export const markLevelSolved = (progress: Progress, id: string): Progress =>
  markReached(progress, SCORE_PATH, `score/${id}`);

export const isLevelSolved = (progress: Progress, id: string): boolean =>
  pageProgress(progress, SCORE_PATH).goals.includes(`score/${id}`);
