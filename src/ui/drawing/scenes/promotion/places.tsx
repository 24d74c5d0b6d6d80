/** Where each job is, and the way from the delayed row to the line. */
import { drop, labelSize, shorten, textWidth } from '../../cast/index.ts';
import type { Point } from '../../types.ts';
import { arrange, type Arrangement } from '../line/spots.ts';
import { spread } from '../timeline/spread.ts';
import type { Measures } from './measures.ts';
import type { Place, PromotionContents } from './types.ts';

/** The largest priority that is drawn to scale. */
const LEVELS = 4;
/** How far a name may be from the middle of its job, in px. */
const MAX_NUDGE = 12;

/** Every job's slot in the delayed row, whether or not it is still there. */
export function placeRow({ delayed }: PromotionContents, { slots, axis, set }: Measures): Place[] {
  const [size, slot] = [labelSize(set.isNarrow), slots(1) - slots(0)];
  const names = delayed.map(({ member }, index) => ({ x: slots(index + 0.5), width: textWidth(member, size) + 3 }));
  const nudges = spread(names, 0, set.area.width, MAX_NUDGE);
  return delayed.map(({ member, state, priority }, index) => {
    const [long, short] = priority ? [`priority ${priority}`, `P${priority}`] : ['no priority', 'none'];
    const detail = priority !== undefined && (
      <span data-tone={priority ? 'priority' : 'muted'}>{slot > 5 * size ? long : short}</span>
    );
    const label = nudges ? member : shorten(member, slot - 2, size);
    const look = { state, scale: set.jobScale, label, nudge: nudges?.[index], detail };
    return { member, zone: 'delayed', x: names[index]!.x, y: axis, look };
  });
}

/** The jobs of the wait list and then of the prioritized set. */
export function placeLine({ list, set = [], marked }: PromotionContents, measures: Measures): Arrangement {
  const contents = { list, set, capacity: set.length, levels: LEVELS, revealed: marked };
  const parts = (['list', 'set'] as const).map((zone) => {
    const { spots, gaps } = arrange(contents, measures[zone]);
    return {
      spots: spots.filter((spot) => spot.zone === zone),
      gaps: gaps.filter(({ hasPlinth }) => hasPlinth === (zone === 'set')),
    };
  });
  return { spots: parts.flatMap(({ spots }) => spots), gaps: parts.flatMap(({ gaps }) => gaps) };
}

/** The jobs that are not in the line: those in the delayed row, those that a script holds, and the worker's. */
export function placeOthers(
  { delayed, worker }: PromotionContents,
  row: readonly Place[],
  measures: Measures,
): Place[] {
  const { jobHeight, jobScale, isNarrow, worker: machine } = measures.set;
  const places = row.flatMap((place, index): Place[] => {
    const { status } = delayed[index]!;
    if (status === 'held') return [{ ...place, zone: 'held', y: measures.underside + jobHeight + 3 }];
    return status === 'delayed' ? [place] : [];
  });
  if (!worker?.job) return places;
  const { member, isFinished } = worker.job;
  const nudge = Math.max(textWidth(member, labelSize(isNarrow)) / 2 + 3 - machine.x, 0);
  return [
    ...places,
    {
      member,
      zone: 'worker',
      x: machine.x,
      y: machine.top + 1,
      look: { state: isFinished ? 'finished' : 'ready', scale: jobScale, nudge },
    },
  ];
}

/** The path from under a slot to just above a job's name. It goes across before it reaches the jobs in between. */
export function traceDescent(x: number, to: Point, line: readonly Place[], { underside, set }: Measures): Point[] {
  const [left, right] = [Math.min(x, to.x) - set.slot / 2, Math.max(x, to.x) + set.slot / 2];
  const feet = line.filter((place) => place.x > left && place.x < right).map(({ y }) => y);
  const end = { x: to.x, y: to.y - set.jobHeight - 4 };
  const turn = Math.min(Math.min(...feet) - set.jobHeight + 12, end.y - 8);
  return [...drop({ x, y: underside + 2 }, { x: to.x, y: turn }), end];
}
