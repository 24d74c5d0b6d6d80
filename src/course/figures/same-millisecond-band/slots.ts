import type { ScoredMember } from '#engine/redis/index.ts';
import { SCORES_PER_MS } from '#engine/queue/index.ts';
import { slotOf } from './scenario.ts';

export interface Slot {
  readonly slot: number;
  /** In set order. More than one is a tie. */
  readonly members: readonly ScoredMember[];
  /** Empty, but skipped for as long as a higher slot is in use. */
  readonly isHole: boolean;
}

/** The `size` slots around the highest one in use. @param members in set order */
export function slotsAtTop(members: readonly ScoredMember[], size: number): Slot[] {
  const last = members.at(-1);
  const highest = last ? slotOf(last.score) : -1;
  const first = Math.min(Math.max(0, highest + 2 - size), SCORES_PER_MS - size);
  return Array.from({ length: size }, (_, index) => {
    const slot = first + index;
    const here = members.filter(({ score }) => slotOf(score) === slot);
    return { slot, members: here, isHole: here.length === 0 && slot < highest };
  });
}

/** At most `size` of the tied jobs, in set order, always including the newest. */
export function pileOf(ties: readonly ScoredMember[], newest: string, size: number): readonly ScoredMember[] {
  const others = ties.filter(({ member }) => member !== newest);
  const hidden = new Set(others.slice(size - (ties.length - others.length)));
  return ties.filter((job) => !hidden.has(job));
}

/** The ranges of consecutive occupied slots. @param members in set order */
export function occupiedRuns(members: readonly ScoredMember[]): { first: number; last: number }[] {
  const runs: { first: number; last: number }[] = [];
  for (const { score } of members) {
    const slot = slotOf(score);
    const run = runs.at(-1);
    if (run && slot <= run.last + 1) run.last = slot;
    else runs.push({ first: slot, last: slot });
  }
  return runs;
}
