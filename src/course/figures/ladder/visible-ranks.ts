import { greatest, group } from 'd3-array';

/**
 * The ranks to draw if only `limit` fit. The longest lane gives way first, and keeps its first and newest jobs.
 * @param lanes each job's lane, in run order
 */
export function visibleRanks(lanes: readonly number[], limit: number): number[] {
  const groups = [...group(lanes.keys(), (rank) => lanes[rank]).values()];
  for (let excess = lanes.length - limit; excess > 0; excess -= 1) {
    greatest(groups, (ranks) => ranks.length)!.splice(-2, 1);
  }
  return groups.flat();
}
