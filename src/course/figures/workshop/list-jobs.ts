import { MAIL } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import { labelSize, shorten } from '#ui/drawing/cast/index.ts';
import { DAY, HOUR, SECOND, WEEK } from '#lib/time.ts';
import { scaleLinear } from 'd3-scale';
import { displayName, type Part } from './queue.ts';

export interface DrawnJob {
  /** The job's id, made unique, because a typed command can put one id in several places. */
  readonly member: string;
  readonly label: string;
  /** It is 0 in a list. */
  readonly score: number;
}

/** The widest name, in ems. */
const NAME_WIDTH = 6;

/** Lists each key's jobs in the order in which they are drawn: the next to run or the latest to finish comes first. */
export function listJobs(keys: KeyView, isNarrow: boolean): Record<Part, DrawnJob[]> {
  const size = labelSize(isNarrow);
  const used = new Set<string>();
  function identify(id: string, score: number): DrawnJob {
    let member = id;
    while (used.has(member)) member += ' copy';
    used.add(member);
    return { member, score, label: shorten(displayName(id), NAME_WIDTH * size, size) };
  }
  const inSet = (key: string): DrawnJob[] => keys.sortedSet(key).map(({ member, score }) => identify(member, score));
  const inList = (key: string): DrawnJob[] => keys.list(key).map((id) => identify(id, 0));
  return {
    delayed: inSet(MAIL.delayed),
    wait: inList(MAIL.wait).toReversed(),
    prioritized: inSet(MAIL.prioritized),
    active: inList(MAIL.active),
    completed: inSet(MAIL.completed).toReversed(),
    failed: inSet(MAIL.failed).toReversed(),
  };
}

/** Gives each delayed job a slot of its own, further from the clock the longer it has to wait. @param waits in ms, ascending */
export function assignSlots(waits: readonly number[], slots: number): number[] {
  const ideal = scaleLinear([SECOND, HOUR, DAY, WEEK], [0, 0.4, 0.8, 1]).clamp(true);
  let previous = -1;
  return waits.map((wait, rank) => {
    previous = Math.min(Math.max(Math.round(ideal(wait) * (slots - 1)), previous + 1), slots - waits.length + rank);
    return previous;
  });
}
