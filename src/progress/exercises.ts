/** A solved exercise is stored as the challenge `exercise/NAME`, which progress format 2 already allows. */
import { markReached, type Progress } from './progress.ts';

export const markSolved = (progress: Progress, path: string, name: string): Progress =>
  markReached(progress, path, `exercise/${name}`);

/** Looks at every page, so an exercise can move to another lesson. */
export const isSolved = ({ pages }: Progress, name: string): boolean =>
  Object.values(pages).some(({ goals }) => goals.includes(`exercise/${name}`));
