import { BOARD } from '#course/figures/shared/data/players.ts';
import type { Words } from '../quiz/question.ts';
import type { Random } from './random.ts';

/** Different from the figures' players, because questions give them other scores. */
export const NAMES = ['ivy', 'jon', 'kim', 'leo', 'mia', 'ned', 'pam', 'raj'] as const;

interface Player {
  readonly name: string;
  readonly points: number;
}

/** Players with an even number of points each, no two the same; the most first. */
export function players(count: number, { between, some }: Random): Player[] {
  let points = 2 * between(90, 120);
  return some(count, NAMES).map((name) => ({ name, points: (points -= 2 * between(1, 8)) }));
}

/** The commands that put players on the board, in the order given. */
export function addPlayers(all: readonly Player[]): Words[] {
  return all.map(({ name, points }) => ['ZADD', BOARD, points, name]);
}
