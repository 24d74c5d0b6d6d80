import { MINUTE } from '#lib/time.ts';
import { nextEverySlot } from '#engine/queue/index.ts';
import { pairs } from 'd3-array';
import { OPENS } from '../shared/data/jobs.ts';

/** The schedule's interval, in ms. */
export const EVERY = MINUTE;
/** When the timeline ends, in Unix ms. */
export const END = OPENS + 8 * EVERY;

/** The reader's settings. Durations are in ms. */
export interface Plan {
  /** How long each run takes. */
  readonly length: number;
  /** How long after the first slot the worker starts. */
  readonly absence: number;
  /** How many runs can be active at the same time. */
  readonly concurrency: number;
}

/** Times are in Unix ms. */
export interface Run {
  readonly slot: number;
  readonly taken: number;
  readonly ended: number;
  /** The next slot, which is written when the run is taken. */
  readonly next: number;
}

/** Every run that is due on the timeline. Each starts as soon as it is due and the worker has capacity. */
function scheduleRuns({ length, absence, concurrency }: Plan): Run[] {
  const freeAt = Array.from({ length: concurrency }, () => OPENS + absence);
  const runs: Run[] = [];
  let slot = OPENS;
  while (slot < END) {
    const lane = freeAt.indexOf(Math.min(...freeAt));
    const taken = Math.max(slot, freeAt[lane]!);
    const next = nextEverySlot(slot, { every: EVERY }, taken).slot;
    runs.push({ slot, taken, ended: taken + length, next });
    freeAt[lane] = taken + length;
    slot = next;
  }
  return runs;
}

/** Every run that starts on the timeline. */
export function runsOf(plan: Plan): Run[] {
  return scheduleRuns(plan).filter(({ taken }) => taken < END);
}

/** The timeline's slots that will be skipped by a run that is still waiting when it ends. */
export function slotsSkippedLater(plan: Plan): number[] {
  return skippedSlots(scheduleRuns(plan).filter(({ taken }) => taken >= END)).filter((slot) => slot < END);
}

/** A slot's number on the timeline, from 1. */
export function numberOf(slot: number): number {
  return (slot - OPENS) / EVERY + 1;
}

/** The slots that never get a job. */
export function skippedSlots(runs: readonly Run[]): number[] {
  return runs.flatMap(({ slot, next }) =>
    Array.from({ length: (next - slot) / EVERY - 1 }, (_, nth) => slot + (nth + 1) * EVERY),
  );
}

/** The peak number of concurrent runs. */
export function mostAtOnce(runs: readonly Run[]): number {
  return Math.max(...runs.map(({ taken }) => activeAt(runs, taken)));
}

/** The periods in which more than one run is active, in Unix ms. */
export function overlapsOf(runs: readonly Run[]): { from: number; to: number; active: number }[] {
  const edges = [...new Set(runs.flatMap(({ taken, ended }) => [taken, ended]))].toSorted((a, b) => a - b);
  return pairs(edges)
    .map(([from, to]) => ({ from, to, active: activeAt(runs, from) }))
    .filter(({ active }) => active > 1);
}

/** How many runs are active at a time. */
export function activeAt(runs: readonly Run[], time: number): number {
  return runs.filter(({ taken, ended }) => taken <= time && ended > time).length;
}
