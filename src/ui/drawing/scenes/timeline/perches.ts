/** Where the waiting jobs stand. They are as large as their crowding allows. */
import { greatest, range } from 'd3-array';
import { JOB_SIZE, labelSize, shorten } from '../../cast/index.ts';
import type { Measures } from './measures.ts';
import { spread } from './spread.ts';
import type { HeldJob, Perch, TimedJob } from './types.ts';

/** How far a label may be from the middle of its job, in px. */
export const MAX_NUDGE = 19;
const SMALL = { scale: 0.5, pitch: 36, inlineScale: 0.44, inlinePitch: 25 };

const shortName = ({ member }: TimedJob, { labelWidth, isNarrow }: Measures): string =>
  shorten(member, labelWidth - 2, labelSize(isNarrow));

/**
 * Gives each job the lowest level that has room for its labels, or else the one that has the most room.
 * Undefined if two jobs would overlap.
 */
function chooseLevels(jobs: readonly TimedJob[], measures: Measures): TimedJob[][] | undefined {
  const { x, ground, header, pitch, jobHeight, jobScale, labelWidth } = measures;
  const levels = range(Math.floor((ground - jobHeight - header + 2) / pitch) + 1).map((): TimedJob[] => []);
  for (const job of jobs) {
    const roomOn = (level: readonly TimedJob[]): number => (level[0] ? x(level[0].due) - x(job.due) : Infinity);
    const level = levels.find((each) => roomOn(each) >= labelWidth) ?? greatest(levels.toReversed(), roomOn);
    if (!level || roomOn(level) < JOB_SIZE.width * jobScale + 3) return undefined;
    level.unshift(job);
  }
  return levels;
}

/** Moves the labels on one level apart and, if they allow it, off the now line. Undefined if they do not fit. */
function nudgeLabels(
  level: readonly TimedJob[],
  now: number,
  { x, labelWidth, width }: Measures,
): number[] | undefined {
  const within = (jobs: readonly TimedJob[], left: number, right: number): number[] | undefined =>
    // Labels may touch only if there is no room for a space between them.
    [labelWidth + 5, labelWidth]
      .map((each) =>
        spread(
          jobs.map(({ due }) => ({ x: x(due), width: each })),
          left,
          right,
          MAX_NUDGE,
        ),
      )
      .find(Boolean);
  const before = within(
    level.filter(({ due }) => due <= now),
    0,
    Math.min(x(now) - 2, width),
  );
  const after = within(
    level.filter(({ due }) => due > now),
    x(now) + 2,
    width,
  );
  return before && after ? [...before, ...after] : within(level, 0, width);
}

/** Full-sized jobs under their labels. Undefined if they do not fit. */
function stackFullSized(jobs: readonly TimedJob[], now: number, measures: Measures): Perch[] | undefined {
  const { x, ground, pitch, jobHeight, jobScale, labelWidth } = measures;
  const [width, height] = [JOB_SIZE.width * jobScale, JOB_SIZE.height * jobScale];
  const levels = chooseLevels(jobs, measures);
  const nudges = levels?.map((level) => nudgeLabels(level, now, measures));
  if (!levels || nudges!.includes(undefined)) return undefined;
  return levels.flatMap((level, row) =>
    level.map((job, index): Perch => {
      const nudge = nudges![row]![index]!;
      const { state, detail, stamp } = job;
      return {
        job,
        x: x(job.due),
        y: ground - row * pitch,
        look: { state, scale: jobScale, label: shortName(job, measures), nudge, detail, stamp },
        boxes: [
          { x: nudge - labelWidth / 2, y: -jobHeight - 2, width: labelWidth, height: jobHeight - height + 4 },
          { x: -width / 2 - 1, y: -height - 8, width: width + 2, height: height + 6 },
        ],
      };
    }),
  );
}

/** Small jobs beside their labels, each in the lowest row where it overlaps no other. */
function stackSmall(jobs: readonly TimedJob[], isInline: boolean, measures: Measures): Perch[] {
  const [scale, pitch] = isInline ? [SMALL.inlineScale, SMALL.inlinePitch] : [SMALL.scale, SMALL.pitch];
  const half = (JOB_SIZE.width / 2) * scale + 2;
  const reach = half + 3 + measures.labelWidth * (isInline ? 2 : 1);
  const perches: Perch[] = [];
  for (const job of jobs) {
    const x = measures.x(job.due);
    const side = x + reach <= measures.width ? 'right' : 'left';
    const box = {
      x: side === 'left' ? -reach : -half,
      y: -half - pitch / 2 + 3,
      width: reach + half,
      height: pitch - 2,
    };
    const overlapping = perches.filter((other) => Math.abs(other.x + other.boxes[0]!.x - x - box.x) < box.width);
    const taken = new Set(overlapping.map(({ y }) => y));
    let y = measures.ground - 2;
    while (taken.has(y)) y -= pitch;
    const look = {
      state: job.state,
      scale,
      label: shortName(job, measures),
      side,
      detail: job.detail,
      isInline,
    } as const;
    perches.push({ job, x, y, boxes: [box], look });
  }
  return perches;
}

/**
 * Places jobs above their due times. Any that do not fit even when small are left out, except for the head and `kept`.
 * @param jobs in the set's order
 */
export function perchJobs(jobs: readonly TimedJob[], now: number, measures: Measures, kept?: string): Perch[] {
  // Stacking from the far end means that a claim does not move the jobs that remain.
  const order = jobs.toSorted((a, b) => b.due - a.due);
  const fits = ({ y, boxes }: Perch): boolean => y + boxes[0]!.y >= measures.header;
  const full = stackFullSized(order, now, measures);
  if (full) return full;
  for (const isInline of [false, true]) {
    const small = stackSmall(order, isInline, measures);
    if (small.every(fits)) return small;
  }
  const isKept = (job: TimedJob): number => Number(job === jobs[0] || job.member === kept);
  // The top row is for the count of the rest.
  return stackSmall(
    jobs.toSorted((a, b) => isKept(b) - isKept(a)),
    true,
    measures,
  ).filter((perch) => fits({ ...perch, y: perch.y - SMALL.inlinePitch }));
}

/** Places the jobs as they were when one was picked up, and then moves only that one along to its new due time. */
export function perchWhileHeld(jobs: readonly TimedJob[], held: HeldJob, now: number, measures: Measures): Perch[] {
  const before = jobs.map((job) => (job.member === held.member ? { ...job, due: held.due } : job));
  return perchJobs(before, now, measures, held.member).map((perch) => {
    const job = jobs[before.indexOf(perch.job)]!;
    return { ...perch, job, x: measures.x(job.due) };
  });
}
