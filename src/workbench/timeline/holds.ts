import { groups } from 'd3-array';
import type { Hold, RunRecord } from '#engine/runtime/index.ts';

/** `obliterate()` pauses a queue for a round trip or two, which is not worth showing. */
const MIN_PAUSE = 5;

export function visibleHolds({ holds }: RunRecord): Hold[] {
  return holds.filter(({ kind, from, to = Infinity }) => kind !== 'paused' || to - from >= MIN_PAUSE);
}

/** The name of a row of holds. The queue is left out if the run has only one. */
export function holdLabel({ queue, kind }: Hold, { jobs, holds }: RunRecord): string {
  const isOnlyQueue = [jobs, holds].every((list) => list.every((other) => other.queue === queue));
  return isOnlyQueue ? kind : `${queue.slice(queue.lastIndexOf(':') + 1)} ${kind}`;
}

/** One list for each queue and kind of hold, because a queue can be paused and rate-limited at the same time. */
export function holdRows(record: RunRecord): Hold[][] {
  return groups(visibleHolds(record), ({ queue, kind }) => `${kind} ${queue}`).map(([, holds]) => holds);
}
