import type { ScoredMember } from '#engine/redis/index.ts';
import { SCORES_PER_MS } from '#engine/queue/index.ts';
import { range } from 'd3-array';
import { slotOf } from './scenario.ts';

export const CELLS = 6;
export const LAST_SLOT = SCORES_PER_MS - 1;
const VISIBLE_TIES = 4;

/** One position in the drawing: a job, an empty slot or a summary of several slots. */
export interface Cell {
  readonly slot: number;
  /** The last slot that a summary covers. */
  readonly to?: number;
  readonly job?: ScoredMember;
  readonly note?: string;
}

/** The slots up to `next`, which the next job gets, with a summary of any that don't fit. @param jobs in set order */
export function cellsOf(jobs: readonly ScoredMember[], next: number, newest: string): Cell[] {
  const cells = range(Math.max(next - CELLS, 0), next + 1).flatMap((slot): Cell[] => {
    const here = jobs.filter(({ score }) => slotOf(score) === slot);
    if (here.length === 0) return [{ slot, note: slot < next ? 'skipped' : 'next' }];
    return pileOf(here, newest).map((job) => ({ slot, job }));
  });
  if (cells.length < CELLS) return [...cells, { slot: next + 1, to: LAST_SLOT, note: `${LAST_SLOT - next} more` }];
  if (cells.length === CELLS) return cells;
  const shown = cells.slice(1 - CELLS);
  const earlier = jobs.filter(({ score }) => slotOf(score) < shown[0]!.slot).length;
  return [{ slot: 0, to: shown[0]!.slot - 1, note: earlier > 0 ? `+${earlier} earlier` : 'skipped' }, ...shown];
}

/** The tied jobs that fit, in set order, always including the newest. */
function pileOf(ties: readonly ScoredMember[], newest: string): readonly ScoredMember[] {
  const others = ties.filter(({ member }) => member !== newest);
  const hidden = new Set(others.slice(VISIBLE_TIES - (ties.length - others.length)));
  return ties.filter((job) => !hidden.has(job));
}
