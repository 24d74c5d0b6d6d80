/** Reads the `mail` queue's keys for a card's notes. */
import { MAIL } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';

type SetName = 'delayed' | 'prioritized' | 'marker' | 'repeat';

/** The members of a sorted set or a list, in the order in which workers take them. */
export function membersOf(keys: KeyView, part: SetName | 'wait' | 'active'): string[] {
  return [...keys.list(MAIL[part]).toReversed(), ...keys.sortedSet(MAIL[part]).map(({ member }) => member)];
}

/** @throws {Error} if the member is not in the set */
export function scoreOf(keys: KeyView, part: SetName, member: string): number {
  const found = keys.sortedSet(MAIL[part]).find((entry) => entry.member === member);
  if (!found) throw new Error(`A script card's note needs ${member} to be in ${part}.`);
  return found.score;
}
