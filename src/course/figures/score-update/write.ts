import type { Tone } from '#ui/drawing/index.ts';
import { bestOf, pointsIn, type Rule, type ScoreUpdateState } from './scenario.ts';

/** What the latest result did to one board. */
export interface Write {
  /** The range of points that the result covers. */
  readonly from: number;
  readonly to: number;
  readonly isIgnored: boolean;
  readonly caption: string;
  readonly tone: Tone;
}

export function latestWrite(state: ScoreUpdateState, rule: Rule): Write {
  const { player, points } = state.results[state.written.at(-1)!]!;
  const [before, after] = [state.before, state.boards].map(
    (boards) => boards[rule].find(({ member }) => member === player)?.score,
  );
  const previous = pointsIn(before ?? 0, rule);
  const record = bestOf(state, player);
  const write = { from: 0, to: points, isIgnored: false, tone: 'ink' } as const;
  if (rule === 'sum') return { ...write, from: previous, to: previous + points, caption: `${previous} + ${points}` };
  if (rule !== 'last' && before === after)
    return { ...write, isIgnored: true, tone: 'success', caption: `✓ ${points} ignored` };
  if (points < record) return { ...write, tone: 'lost', caption: `${record} erased` };
  return { ...write, caption: before === undefined ? 'first game' : `was ${previous}` };
}
