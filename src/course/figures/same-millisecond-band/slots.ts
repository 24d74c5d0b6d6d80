import type { ScoredMember } from '#engine/redis/index.ts';
import { SCORES_PER_MS } from '#engine/queue/index.ts';
import { range } from 'd3-array';
import { slotOf } from './scenario.ts';

export const CELLS = 11;
export const LAST_SLOT = SCORES_PER_MS - 1;
const VISIBLE_TIES = 4;
/** These slots stay in view however many jobs there are. */
const FIRST_SLOTS = 4;

/** One position in the drawing: a job, an empty slot or a summary of several slots. */
export interface Cell {
  readonly slot: number;
  readonly job?: ScoredMember;
  /** What a summary stands for. */
  readonly summary?: string;
}

/** Every slot of the millisecond, summarising those that don't fit. The next job gets `next`. @param jobs in set order */
export function cellsOf(jobs: readonly ScoredMember[], next: number, newest: string): Cell[] {
  const cellsAt = (slot: number): Cell[] => {
    const here = jobs.filter(({ score }) => slotOf(score) === slot);
    return here.length === 0 ? [{ slot }] : pileOf(here, newest).map((job) => ({ slot, job }));
  };
  const end = Math.max(next + 1, CELLS - 2);
  const free = end < LAST_SLOT ? [{ slot: end, summary: `${LAST_SLOT - end} more free` }] : [];
  const last = end <= LAST_SLOT ? [{ slot: LAST_SLOT }] : [];
  const cells = [...range(Math.max(end - CELLS, 0), end).flatMap(cellsAt), ...free, ...last];
  if (end < CELLS - 1) return cells;
  const tail = cells.slice(FIRST_SLOTS + 1 - CELLS);
  const hidden = jobs.filter(({ score }) => slotOf(score) >= FIRST_SLOTS && slotOf(score) < tail[0]!.slot).length;
  return [...range(FIRST_SLOTS).flatMap(cellsAt), { slot: FIRST_SLOTS, summary: `${hidden} more jobs` }, ...tail];
}

/** The tied jobs that fit, in set order, always including the newest. */
function pileOf(ties: readonly ScoredMember[], newest: string): readonly ScoredMember[] {
  const others = ties.filter(({ member }) => member !== newest);
  const hidden = new Set(others.slice(VISIBLE_TIES - (ties.length - others.length)));
  return ties.filter((job) => !hidden.has(job));
}
