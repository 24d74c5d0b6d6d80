/** Where the callout with a job's score goes. */
import { JOB_SIZE, labelSize, textWidth } from '../../cast/index.ts';
import { edgeMargin } from '../../layout.ts';
import type { Rect } from '../../types.ts';
import type { Measures } from './measures.ts';
import { MAX_NUDGE } from './perches.ts';
import type { Perch, TimedJob } from './types.ts';

/** A box relative to the job's feet. `isLabel` is set if it replaces the job's labels instead of standing above them. */
type Spot = Rect & { readonly isLabel: boolean };

export interface Callout extends Spot {
  readonly job: TimedJob;
  /** The jobs whose labels it hides. */
  readonly covered: readonly TimedJob[];
  /** Whether it is clear of every other job. */
  readonly isClear: boolean;
}

/** The tail's height, and how near it can be to either end of the callout, in px. */
const TAIL = { height: 6, margin: 18 };
/** The space on each side of the text, and between a small job and its callout, in px. */
const GAP = 5;

/** The spots to try, best first. */
function listSpots({ job, look, x, boxes }: Perch, { width: stageWidth, isNarrow, labelWidth }: Measures): Spot[] {
  const size = labelSize(isNarrow);
  const [name, number] = [`${job.member}: score`, '0'.repeat(String(job.score).length)];
  const widthOf = (...lines: string[]): number => Math.max(...lines.map((line) => textWidth(line, size))) + 2 * GAP;
  // The small numbers in each shape's size are its padding, in px. This shape has the least, to fit between two jobs.
  const label = { isLabel: true, width: Math.max(widthOf(`score ${number}`), 2 * labelWidth), height: 2 * size + 4 };
  if (look.side) {
    const half = (JOB_SIZE.width / 2) * look.scale;
    const sides = [half + GAP, -half - GAP - label.width];
    return (x < stageWidth / 2 ? sides : sides.toReversed()).map((left) => ({ ...label, x: left, y: -half - size }));
  }
  const top = boxes[0]!.y;
  const oneLine = { width: widthOf(`${name} ${number}`), height: size + 9 };
  const twoLines = { width: widthOf(name, number) + 4, height: 2 * size + 8 };
  const above = [oneLine, twoLines].map((box) => ({ ...box, isLabel: false, y: top - TAIL.height - box.height }));
  // Each shape is tried with its tail in the middle first, and then nearer to each end.
  return [...above, { ...label, y: top }].flatMap((shape) =>
    [0.5, 0.75, 0.25, 1, 0].map((share) => ({ ...shape, x: -TAIL.margin - share * (shape.width - 2 * TAIL.margin) })),
  );
}

/**
 * Puts a job's callout in the first spot that is clear of the other jobs, or else in place of its labels.
 * @param isDragged keeps it in place of the labels, so that it doesn't cover the jobs above during a drag
 */
export function placeCallout(perch: Perch, perches: readonly Perch[], measures: Measures, isDragged = false): Callout {
  const { width, header, labelWidth } = measures;
  const [start, end] = [edgeMargin(width) - perch.x, width - edgeMargin(width) - perch.x];
  const spots = listSpots(perch, measures).map((spot) => ({
    ...spot,
    x: Math.min(Math.max(spot.x, start), end - spot.width),
  }));
  function isOver(spot: Spot, other: Perch, box: Rect): boolean {
    const [left, top] = [other.x + box.x - perch.x - spot.x, other.y + box.y - perch.y - spot.y];
    return left < spot.width && -left < box.width && top < spot.height && -top < box.height;
  }
  // Labels shift as the clock passes them. Allowing for the largest shift keeps the callout still.
  const reach = { x: -labelWidth / 2 - MAX_NUDGE, width: labelWidth + 2 * MAX_NUDGE };
  const roomOf = ({ look, boxes }: Perch): readonly Rect[] =>
    look.side ? boxes : [...boxes, { ...boxes[0]!, ...reach }];
  const isClear = (spot: Spot): boolean =>
    (spot.isLabel || perch.y + spot.y >= header) &&
    // The stage's edge can push a small job's callout over the job, which reaches at least 10 px left of its feet.
    !(perch.look.side && spot.x < 0 && spot.x + spot.width > -10) &&
    perches.every((other) => other === perch || !roomOf(other).some((box) => isOver(spot, other, box)));

  const clear = isDragged ? undefined : spots.find(isClear);
  const spot = clear ?? spots.find(({ isLabel }) => isLabel)!;
  const covered = perches.filter((other) => (other === perch ? spot.isLabel : isOver(spot, other, other.boxes[0]!)));
  return { ...spot, job: perch.job, covered: covered.map(({ job }) => job), isClear: clear !== undefined };
}
