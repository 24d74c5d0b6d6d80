import { max, rollups } from 'd3-array';
import type { Load } from './service.ts';

/** The time that one bar of the chart covers, in ms. */
export const BAR_MS = 200;

/** Each bar's start and its busiest bucket. An average would hide the spike that exceeds the capacity. */
export function peaksOf(loads: readonly Load[]): [at: number, jobs: number][] {
  return rollups(
    loads,
    (group) => max(group, ({ jobs }) => jobs)!,
    ({ at }) => at - (at % BAR_MS),
  );
}
