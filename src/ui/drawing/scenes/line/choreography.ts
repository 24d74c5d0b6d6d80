/** Works out what happened between two arrangements of the line, and how each job acts it out. */
import { greatest } from 'd3-array';
import { drop, hop, over, type Move, type Route } from '../../cast/index.ts';
import type { Measures } from './measures.ts';
import { isQueued, laneBetween } from './spots.ts';
import type { Spot } from './types.ts';

/** In ms. */
export const POP_MS = 560;
const OVERTAKE_MS = 950;
const STAGGER_MS = 110;
/** If more jobs than this change zones together, it is not one event, so the picture cuts to the result. */
const MAX_TRAVELLERS = 2;
/** How far outside the stage a new job starts, in px. */
const OFFSTAGE = 24;

export interface Part {
  readonly spot: Spot;
  readonly move: Move;
  /** Whether the job is drawn only until it has faded out. */
  readonly isLeaving: boolean;
  /** The spot whose plinth is drawn, which is an earlier one while that sinks. */
  readonly base: Spot | undefined;
}

/** The way from the list down to the worker, which keeps clear of the set. */
export const leaveList =
  ({ list }: Measures): Route =>
  (from, to) => [from, ...drop({ x: from.x, y: list!.bottom + 4 }, { x: to.x, y: list!.bottom + 96 }), to];

const byMember = (spots: readonly Spot[]): Map<string, Spot> => new Map(spots.map((spot) => [spot.member, spot]));

/** The jobs that are in the set in both arrangements, in the order of the first. */
const inBoth = (spots: readonly Spot[], others: Map<string, Spot>): string[] =>
  spots.filter(({ member, zone }) => zone === 'set' && others.get(member)?.zone === 'set').map(({ member }) => member);

/** Finds the jobs that hop. If one move cannot explain the new order, only those that get ahead do, so that none meet head on. */
function findOvertakers(before: readonly Spot[], after: readonly Spot[], movers: readonly unknown[]): string[] {
  const [earlier, later] = [inBoth(before, byMember(after)), inBoth(after, byMember(before))];
  const distance = (member: string): number => Math.abs(later.indexOf(member) - earlier.indexOf(member));
  const displaced = later.filter((member) => distance(member) > 0);
  // When two neighbours swap, only the frames can say which of them did it.
  const furthest = greatest(displaced, (member) => distance(member) + Number(movers.includes(member)) / 2);
  const passing = (ignored?: string): string[] =>
    later.filter(
      (member, rank) =>
        member !== ignored &&
        later.slice(rank + 1).some((other) => other !== ignored && earlier.indexOf(other) < earlier.indexOf(member)),
    );
  return furthest !== undefined && passing(furthest).length === 0 ? [furthest] : passing();
}

/**
 * Gives each job that is or was visible its move.
 * @param movers the jobs that either frame names as having moved
 */
export function choreograph(
  before: readonly Spot[],
  after: readonly Spot[],
  measures: Measures,
  movers: readonly (string | undefined)[] = [],
): Part[] {
  const [was, is] = [byMember(before), byMember(after)];
  const gone = before.filter(({ member }) => !is.has(member));
  const travellers = [...gone, ...after.filter(({ member, zone }) => was.get(member)?.zone !== zone)];
  const isCut = travellers.length > MAX_TRAVELLERS || travellers.some(({ zone }) => zone === 'arrivals');
  const overtakers = findOvertakers(before, after, movers);
  const offstage = measures.area.x + measures.area.width + OFFSTAGE;
  const passOver = (spot: Spot, x: number, others = after): Move => ({
    route: over(laneBetween(others, spot, x, measures)),
    ms: OVERTAKE_MS,
  });

  function moveOf(spot: Spot, from: Spot | undefined): Move {
    if (isCut) return { isCut };
    if (!from) {
      const y = laneBetween(after, spot, offstage, measures);
      return isQueued(spot) ? { ...passOver(spot, offstage), from: { x: offstage, y } } : {};
    }
    if (from.zone === 'arrivals' && isQueued(spot)) return { route: drop, ms: 620 };
    if (spot.zone === 'worker' && from.zone === 'list') return { route: leaveList(measures), ms: POP_MS };
    if (spot.zone === 'worker') return { route: hop(from.y < measures.worker.top - 60 ? 14 : 44), ms: POP_MS };
    if (spot.zone === 'shelf') return from.zone === 'shelf' ? { ms: 300 } : { route: drop, ms: 460 };
    // A job leaves the grown shelf without a hop, which would cross the name above it.
    if (from.zone !== spot.zone) return { route: hop(from.popped ? 0 : 14), ms: 620, delay: 80 };
    const turn = overtakers.indexOf(spot.member);
    if (turn >= 0)
      return { ...passOver(spot, from.x, [...before, ...after]), ...(turn > 0 && { delay: turn * STAGGER_MS }) };
    // Jobs step back immediately to make room, but close up only once the way is clear.
    if (overtakers.length > 0) return { ms: 340, delay: 300 };
    return spot.x < from.x ? { ms: 360, delay: 240 } : { ms: 360 };
  }

  const parts = after.flatMap((spot): Part[] => {
    const from = was.get(spot.member);
    const isLeaving = Boolean(spot.isHidden);
    // When the shelf grows or shrinks, its extra rows appear or vanish in place. Sliding would pile them on the heading.
    if (isLeaving && (!from || from.isHidden || from.popped || isCut)) return [];
    if (spot.popped && from?.isHidden) return [{ spot, move: { ms: 160, delay: 260 }, isLeaving, base: undefined }];
    const move = moveOf(spot, from);
    const entrance = from?.isHidden && { from: { x: from.x, y: from.y, scale: from.look.scale, opacity: 0 } };
    const base = spot.plinth && !isLeaving ? spot : from?.plinth && !from.isHidden && !isCut ? from : undefined;
    return [{ spot, move: { ...move, ...entrance }, isLeaving, base }];
  });
  // Undoing an add plays it backwards.
  const undone = gone
    .filter((spot) => !isCut && !spot.isHidden && isQueued(spot))
    .map((spot): Part => ({
      spot: { ...spot, x: offstage, y: laneBetween(before, spot, offstage, measures) },
      move: { ...passOver(spot, offstage, before), ms: 700 },
      isLeaving: true,
      base: spot.plinth && spot,
    }));
  return [...parts, ...undone];
}
