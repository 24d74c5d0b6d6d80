import type { ScoredMember } from '#engine/redis/index.ts';
import { JOB_SIZE } from '#ui/drawing/cast/index.ts';
import type { Rect, StageSize } from '#ui/drawing/index.ts';
import { sum } from 'd3-array';
import { MINE, priorityOf, SMALL_MULTIPLIER } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 424 };
/** The height of the slider's row, in px. */
const TOP = 36;
/** Below this width, in px, one line is above the other. */
const SIDE_BY_SIDE = 650;
/** Each job's share of the line's width, and its size. The head is the largest. */
const SIZES: Readonly<Record<string, readonly [share: number, scale: number]>> = {
  urgent: [1.75, 1.1],
  [MINE]: [2, 1],
  bulk: [1.8, 0.9],
};
const SMALL_SCALE = 0.55;

/** The part of the stage for one multiplier. */
export interface Panel extends Rect {
  readonly multiplier: number;
  readonly floor: number;
  /** The height of one priority's block, in px. */
  readonly unit: number;
  /** The most blocks that are drawn to scale. */
  readonly levels: number;
  readonly scale: number;
  /** The room for the worker, in px. */
  readonly gutter: number;
  /** The margin of its labels, in px. */
  readonly inset: number;
  readonly isStacked: boolean;
}

export function measurePanel({ width, height }: StageSize, multiplier: number): Panel {
  const isSmall = multiplier === SMALL_MULTIPLIER;
  if (width >= SIDE_BY_SIDE) {
    const half = width / 2 - 3;
    const area = { x: isSmall ? 0 : width - half, y: TOP + 8, width: half, height: height - TOP - 8 };
    return {
      ...area,
      multiplier,
      floor: height - 40,
      unit: 49,
      levels: 4,
      scale: 1,
      gutter: 60,
      inset: 12,
      isStacked: false,
    };
  }
  const shared = {
    multiplier,
    x: 0,
    width,
    unit: 28,
    scale: 0.7,
    gutter: Math.max(width * 0.19, 66),
    inset: 6,
    isStacked: true,
  };
  return isSmall
    ? { ...shared, y: TOP, height: 203, floor: TOP + 181, levels: 4 }
    : { ...shared, y: TOP + 203, height: height - TOP - 203, floor: height - 35, levels: 3.4 };
}

/** A job and its plinth. Heights are in blocks. */
export interface Column extends ScoredMember {
  readonly priority: number;
  readonly arrival: number;
  /** Where the job's feet are. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly scale: number;
  readonly blocks: number;
  /** The arrival number's height, and the height at which it leaves its priority's range. */
  readonly fill: number;
  readonly room: number;
  /** Whether it is too tall to draw to scale. */
  readonly isBroken: boolean;
}

/** Stands each job on its score, in `order`, which lags behind the scores until `mine` has risen. */
export function arrange(panel: Panel, jobs: readonly ScoredMember[], order: readonly string[], tier: number): Column[] {
  const { multiplier, levels } = panel;
  // A small job needs room for its score however narrow the line is.
  const shares = order.map((member) => SIZES[member]?.[0] ?? (panel.width < 340 ? 1.45 : 1.15));
  const step = (panel.width - panel.gutter - 6) / sum(shares);
  return jobs.map(({ member, score }) => {
    const rank = order.indexOf(member);
    const priority = priorityOf(member, tier);
    const arrival = score - priority * multiplier;
    const top = Math.min(score / multiplier, levels);
    const blocks = Math.min(priority, levels - Math.min(arrival / multiplier, 0.4));
    const fill = top - blocks;
    return {
      member,
      score,
      priority,
      arrival,
      x: panel.x + panel.gutter + step * (sum(shares.slice(0, rank)) + shares[rank]! / 2),
      y: panel.floor - top * panel.unit,
      width: step * shares[rank]! - 4,
      scale: (SIZES[member]?.[1] ?? SMALL_SCALE) * panel.scale,
      blocks,
      fill,
      room: arrival >= multiplier && blocks + 1 >= levels ? fill / 2 : 1,
      isBroken: score / multiplier > levels,
    };
  });
}

/** The top of a job's name. */
export const topOf = ({ y, scale }: Column): number => y - JOB_SIZE.height * scale - 19;

const COMPACT = new Intl.NumberFormat('en-US', { notation: 'compact' });

/** `2.1M` for 2,097,151. Up to four digits are left as they are. */
export const abbreviate = (value: number): string => (value < 10_000 ? String(value) : COMPACT.format(value));

export const nameMultiplier = (multiplier: number): string => (multiplier === SMALL_MULTIPLIER ? '1000' : '2³²');
