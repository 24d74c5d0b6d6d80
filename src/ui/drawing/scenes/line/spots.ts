/** Where each job of the line is. */
import { toText } from '#engine/redis/index.ts';
import { labelSize, shorten, type JobLook } from '../../cast/index.ts';
import type { Point } from '../../types.ts';
import { fitNames } from './fit-names.ts';
import { fold } from './fold.ts';
import { shapePlinth, type Measures } from './measures.ts';
import type { LineContents, QueuedJob, ScoredJob, Spot } from './types.ts';

/** Stands for `count` jobs, on the first one's plinth. */
export interface Gap extends Point {
  readonly count: number;
  readonly hasPlinth: boolean;
}

export interface Arrangement {
  /** The list and the set come first, in the order in which they are drawn. */
  readonly spots: readonly Spot[];
  readonly gaps: readonly Gap[];
}

/** The set in the order in which it is drawn. */
function drawnOrder({ set, paused }: LineContents): readonly ScoredJob[] {
  const job = set.find(({ member }) => member === paused?.member);
  return job ? set.filter((other) => other !== job).toSpliced(paused!.rank, 0, job) : set;
}

function queueUp(zone: 'list' | 'set', contents: LineContents, measures: Measures): Arrangement {
  const jobs: readonly (QueuedJob | ScoredJob)[] = zone === 'set' ? drawnOrder(contents) : (contents.list ?? []);
  const kept = jobs.findIndex(
    ({ member }) => member === (contents.revealed ?? (contents.paused ?? contents.moved)?.member),
  );
  const watched = jobs.findIndex(({ member }) => member === contents.watched);
  const isServed = zone === 'list' || !contents.list?.length;
  const cells = fold(jobs.length, measures.set.slots, Math.max(kept, 0), Math.max(watched, 0));
  const spots = cells.flatMap(({ ranks, isGap, at }) =>
    ranks.map((rank): Spot => {
      const job = jobs[rank]!;
      const plinth = 'score' in job ? { ...shapePlinth(job, contents, measures), job } : undefined;
      const isNext = isServed && (zone === 'set' && contents.isHeld ? job === contents.set[0] : rank === 0);
      return {
        member: job.member,
        zone,
        x: measures.set.x + at * measures.slot,
        y: plinth?.top ?? measures.list!.floor,
        isHidden: isGap,
        plinth,
        look: {
          state: isNext ? 'ready' : (job.state ?? 'waiting'),
          scale: measures.jobScale * (isGap ? 0.4 : 1),
          note: isNext && contents.exit ? (zone === 'set' ? 'head' : 'next') : undefined,
          isMarked: job.member === contents.moved?.member,
          stamp: job.arrival,
        },
      };
    }),
  );
  return {
    spots: fitNames(spots, measures, contents.nameOf),
    gaps: cells
      .filter(({ isGap }) => isGap)
      .map(({ ranks }) => ({
        x: spots[ranks[0]!]!.x,
        y: spots[ranks[0]!]!.y,
        count: ranks.length,
        hasPlinth: zone === 'set',
      })),
  };
}

/** The row of arrivals, including those that have left it. */
function placeArrivals({ arrivals = [] }: LineContents, measures: Measures): Spot[] {
  const row = arrivals.map(({ member, arrival }, index): Spot => ({
    member,
    zone: 'arrivals',
    x: measures.set.x + (index + 0.5) * measures.slot,
    y: measures.arrivalsY,
    look: { state: 'waiting', scale: measures.jobScale, stamp: arrival },
  }));
  return fitNames(row, measures);
}

function placeTaken(
  { taken = [], popped, nameOf = toText }: LineContents,
  running: string | undefined,
  measures: Measures,
): Spot[] {
  const { shelf, worker, isNarrow } = measures;
  const finished = taken.filter((member) => member !== running);
  const earlier = Math.max(finished.length - shelf.rows, 0);
  const label = (member: string, room: number): string => shorten(nameOf(member), room, labelSize(isNarrow));
  const spots = finished.map((member, index): Spot => ({
    member,
    zone: 'shelf',
    x: shelf.x,
    y: shelf.top + shelf.pitch * (Math.max(index - earlier, -0.25) + 1) - 2,
    isHidden: index < earlier,
    popped: shelf.isGrown ? popped?.[index] : undefined,
    look: { state: 'finished', scale: shelf.scale, side: 'right', label: label(member, isNarrow ? 68 : 90) },
  }));
  if (running === undefined) return spots;
  const look: JobLook = { state: 'ready', scale: measures.jobScale, label: label(running, 2 * worker.x + 12) };
  return [...spots, { member: running, zone: 'worker', x: worker.x, y: worker.top + 1, look }];
}

/** Gives every job a spot. @param running the taken job that is still visiting the worker */
export function arrange(
  contents: LineContents,
  measures: Measures,
  running?: string,
): Arrangement & { readonly arrivals: readonly Spot[] } {
  const [list, set] = [queueUp('list', contents, measures), queueUp('set', contents, measures)];
  const added = [...list.spots, ...set.spots, ...placeTaken(contents, running, measures)];
  const arrivals = placeArrivals(contents, measures);
  const waiting = arrivals.filter(({ member }) => !added.some((spot) => spot.member === member));
  return { spots: [...added, ...waiting], gaps: [...list.gaps, ...set.gaps], arrivals };
}

export const isQueued = ({ zone }: Spot): boolean => zone === 'list' || zone === 'set';

/** The top of a standing job's labels. */
export const topOf = ({ y, look }: Spot, { jobHeight, lineHeight }: Measures): number =>
  y - jobHeight - (look.note ? lineHeight : 0);

/** The height at which a job's feet clear every other job between two points of the line. */
export function laneBetween(spots: readonly Spot[], mover: Spot, x: number, measures: Measures): number {
  if (mover.zone === 'list') return mover.y;
  const reach = measures.slot * 0.6;
  const [left, right] = [Math.min(mover.x, x) - reach, Math.max(mover.x, x) + reach];
  const passed = spots.filter(
    (spot) => spot.zone === mover.zone && spot.member !== mover.member && spot.x > left && spot.x < right,
  );
  return Math.min(mover.y, ...passed.map(({ y }) => y - measures.jobHeight)) - 3;
}
