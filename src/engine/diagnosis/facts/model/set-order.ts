import { ascending } from 'd3-array';
import type { ScoredMember } from '#engine/redis/index.ts';

/** Sorts like Redis: by score, then by the member’s bytes. */
export function inSetOrder(entries: readonly ScoredMember[]): readonly ScoredMember[] {
  return entries.toSorted((a, b) => ascending(a.score, b.score) || ascending(a.member, b.member));
}
