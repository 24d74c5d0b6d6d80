import type { ScoredMember } from '#engine/redis/index.ts';
import { JOB_SIZE } from '#ui/drawing/cast/index.ts';
import type { Rect, StageSize } from '#ui/drawing/index.ts';
import { sum } from 'd3-array';
import { MINE, priorityOf, SMALL_MULTIPLIER } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 380 };
/** The height of the slider's row, in px. */
const TOP = 39;
/** The most priority blocks that are drawn. */
const MAX_BLOCKS = 4;
/** The tallest overflow that is drawn above the line, in blocks. */
const MAX_SPILL = 0.6;
/** Each named job's width on a 280 px stage, its share of any more room, and its size. The others are a crowd. */
const SIZES: Readonly<Record<string, Size>> = {
  urgent: { least: 41, share: 0.13, scale: 0.7 },
  [MINE]: { least: 43, share: 0.46, scale: 1 },
  bulk: { least: 36, share: 0.28, scale: 1 },
};
const CROWD: Size = { least: 18, share: 0.13, scale: 0 };

type Size = Readonly<Record<'least' | 'share' | 'scale', number>>;

/** The half of the stage for one multiplier. */
export interface Panel extends Rect {
  readonly multiplier: number;
  readonly floor: number;
  /** The height of one priority's block, in px. */
  readonly unit: number;
  /** The height of the dashed line where a less urgent priority starts, in blocks. */
  readonly line: number;
  /** The size of a large job. */
  readonly scale: number;
  /** The room for the worker, in px, or 0 if there is none. */
  readonly gutter: number;
}

/** @param tier the priority of `mine`. Above 2, every block shrinks to make room for its taller plinth. */
export function measurePanel({ width, height, isNarrow }: StageSize, multiplier: number, tier: number): Panel {
  const half = Math.floor(width / 2) - 2;
  const floor = height - (isNarrow ? 22 : 26);
  const line = Math.min(Math.max(tier, 2), MAX_BLOCKS) + 1;
  return {
    x: multiplier === SMALL_MULTIPLIER ? 0 : width - half,
    y: TOP,
    width: half,
    height: height - TOP,
    multiplier,
    floor,
    unit: Math.floor((isNarrow ? 202 : 231) / (line + MAX_SPILL)),
    line,
    scale: isNarrow ? (half < 170 ? 0.64 : 0.72) : 0.86,
    gutter: half < 300 ? 0 : 46,
  };
}

/** A job on its plinth, or a crowd that shares one. */
export interface Column extends ScoredMember {
  readonly priority: number;
  readonly arrival: number;
  /** How many nameless jobs stand here, or 0 for a named job. */
  readonly crowd: number;
  /** Where the job's feet are. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly scale: number;
  readonly blocks: number;
  /** The arrival number's height, in blocks. It overflows from 1. */
  readonly fill: number;
}

/** Stands each job on its score. @param jobs in run order */
export function arrange(panel: Panel, jobs: readonly ScoredMember[], tier: number): Column[] {
  const { multiplier, line } = panel;
  const groups: (ScoredMember & Size & { crowd: number })[] = [];
  for (const job of jobs) {
    const size = SIZES[job.member];
    const last = groups.at(-1);
    if (!size && last?.crowd) last.crowd += 1;
    else groups.push({ ...job, ...(size ?? CROWD), crowd: size ? 0 : 1 });
  }
  const margin = panel.width < 170 ? 0 : 2;
  const spare = panel.width - panel.gutter - 2 * margin - sum(groups, ({ least }) => least);
  const widths = groups.map(({ least, share }) => least + (spare * share) / sum(groups, (group) => group.share));
  return groups.map(({ member, score, crowd, scale }, rank) => {
    const priority = priorityOf(member, tier);
    const arrival = score - priority * multiplier;
    const blocks = Math.min(priority, MAX_BLOCKS);
    const fill = Math.min(arrival / multiplier, line + MAX_SPILL - blocks);
    return {
      member,
      score,
      priority,
      arrival,
      crowd,
      x: panel.x + panel.gutter + margin + sum(widths.slice(0, rank)) + widths[rank]! / 2,
      y: panel.floor - (blocks + fill) * panel.unit,
      width: widths[rank]! - (panel.gutter ? 6 : margin ? 2 : 1),
      scale: scale * panel.scale,
      blocks,
      fill,
    };
  });
}

/** The top of a job's name. */
export const topOf = ({ y, scale }: Column): number => y - JOB_SIZE.height * scale - 19;

const COMPACT = new Intl.NumberFormat('en-US', { notation: 'compact' });

/** `2.1M` for 2,097,151. Up to four digits are left as they are. */
export const abbreviate = (value: number): string => (value < 10_000 ? String(value) : COMPACT.format(value));

export const nameMultiplier = (multiplier: number): string => (multiplier === SMALL_MULTIPLIER ? '1000' : '2³²');
