import { bisectRight, group, sum } from 'd3-array';
import type { Span } from '#engine/runtime/index.ts';
import type { Attempt } from './layout.ts';

/** The narrowest that a bar is drawn, in px. */
export const MIN_BAR_WIDTH = 4;
/** Brief bars that start closer than this, in px, look like continuous work. */
const CROWDED_SPACING = 12;
const MIN_CROWD = 8;

/** The mean number of spans that overlap between each of the ascending `times` and the next. The last is a count. */
export function meansFrom(spans: readonly Pick<Span, 'from' | 'to'>[], times: readonly number[]): number[] {
  const steps = times.map(() => 0);
  const fractions = times.map(() => 0);
  function addChange(at: number, change: number): void {
    const next = bisectRight(times, at);
    if (next === times.length) return;
    steps[next]! += change;
    if (next > 0) fractions[next - 1]! += (change * (times[next]! - at)) / (times[next]! - times[next - 1]!);
  }
  for (const { from, to = Infinity } of spans) {
    addChange(from, 1);
    addChange(to, -1);
  }
  let count = 0;
  return steps.map((step, i) => Math.max((count += step) + fractions[i]!, 0));
}

/** Consecutive attempts in one slot, and the time that they are spread over. */
export interface Stretch {
  readonly attempts: readonly Attempt[];
  readonly from: number;
  readonly to: number;
}

/** Finds the attempts that are too brief and too close together to draw as bars. @param pixel the ms in one px */
export function findCrowds(attempts: readonly Attempt[], pixel: number): Stretch[] {
  const runs: Attempt[][] = [];
  for (const inSlot of group(attempts, ({ slot }) => slot).values()) {
    let run: Attempt[] | undefined;
    for (const attempt of inSlot) {
      if (attempt.to - attempt.from >= MIN_BAR_WIDTH * pixel) run = undefined;
      else if (run && attempt.from - run.at(-1)!.from < CROWDED_SPACING * pixel) run.push(attempt);
      else runs.push((run = [attempt]));
    }
  }
  return runs
    .map((run) => ({ attempts: run, from: run[0]!.from, to: run.at(-1)!.to }))
    .filter((crowd) => crowd.attempts.length >= MIN_CROWD && crowd.to - crowd.from >= CROWDED_SPACING * pixel);
}

/** Cuts a crowd into columns. Each starts with an attempt, so that a steady rhythm gives an even height. */
export function columnsOf({ attempts, to: end }: Stretch, pixel: number): Stretch[] {
  const columns: Attempt[][] = [];
  const width = MIN_BAR_WIDTH * pixel;
  for (const attempt of attempts) {
    const column = columns.at(-1);
    if (column && (attempt.from - column[0]!.from < width || end - attempt.from < width)) column.push(attempt);
    else columns.push([attempt]);
  }
  return columns.map((column, i) => ({
    attempts: column,
    from: column[0]!.from,
    to: columns[i + 1]?.[0]!.from ?? end,
  }));
}

/** The part of a stretch that its attempts take up, from 0 to 1. */
export function busyShare({ attempts, from, to }: Stretch): number {
  return sum(attempts, (attempt) => attempt.to - attempt.from) / (to - from);
}
