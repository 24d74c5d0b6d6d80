import { hourAndMinute } from '../shared/data/hours.ts';
import { unpackPoints } from './packed.ts';
import { bestOf, pointsIn, type Rule, type ScoreUpdateState } from './scenario.ts';

/** A player's row on one board, and what the latest write did to it. */
export interface Row {
  readonly member: string;
  readonly points: number;
  /** A personal best that this board has overwritten. */
  readonly lost: number | undefined;
  /** The range of points that the latest result covers, if it is this player's. */
  readonly write: { readonly from: number; readonly to: number; readonly isRefused: boolean } | undefined;
  readonly note: string | undefined;
}

/** @param isBrief shortens the notes for the smallest screens */
export function rowsOf(state: ScoreUpdateState, rule: Rule, isBrief: boolean): Row[] {
  const latest = state.results[state.written.at(-1)!]!;
  const players = state.boards[rule];
  return players.map(({ member, score }, rank) => {
    const points = pointsIn(score, rule);
    const best = bestOf(state, member);
    const lost = points < best ? best : undefined;
    const previous = state.before[rule].find((player) => player.member === member)?.score;
    const from = rule === 'sum' ? (previous ?? 0) : 0;
    const isRefused = (rule === 'best' || rule === 'earliest') && previous === score;
    const write = member === latest.player ? { from, to: from + latest.points, isRefused } : undefined;
    const winsTie = rank === 0 && pointsIn(players[1]!.score, rule) === points;

    function describe(): string | undefined {
      const time = rule === 'earliest' ? hourAndMinute(unpackPoints(score).at * 1000) : undefined;
      if (lost !== undefined) return isBrief ? `was ${lost}` : `${lost} erased`;
      if (write?.isRefused) return isBrief ? `not ${latest.points}` : `${latest.points} refused`;
      if (winsTie && time) return isBrief ? time : `${time}, earlier`;
      if (winsTie && rule !== 'sum') return isBrief ? 'Z to A' : 'tie: Z to A';
      if (time || !write || previous === undefined) return time;
      return rule === 'sum' ? `+${latest.points}` : `was ${previous}`;
    }
    return { member, points, lost, write, note: describe() };
  });
}
