import type { ScoredMember } from '#engine/redis/index.ts';

/** A player's 0-based rank among `members`, which are in ascending order. A player who has yet to join comes last. */
export const rankIn = (members: readonly ScoredMember[], name: string): number =>
  members.length - 1 - members.findIndex(({ member }) => member === name);

/** Sorts players by name, so that their elements stay in one order while their ranks change. */
export const byName = (members: readonly ScoredMember[]): ScoredMember[] =>
  members.toSorted((a, b) => a.member.localeCompare(b.member));
