import { formatDuration } from '#lib/time.ts';
import { list, quantity } from '#ui/words.ts';
import { asCode } from '../words.ts';
import type { Facts } from './facts.ts';

const MAX_NAMES = 5;

/** `1 job`, `5,140 jobs`. */
export function jobs(count: number): string {
  return quantity(count, 'job');
}

/** `1 job is`, `2 jobs are`, `No jobs are`, to start a sentence. */
export function jobsAre(count: number): string {
  return count === 0 ? 'No jobs are' : `${jobs(count)} ${count === 1 ? 'is' : 'are'}`;
}

/** Lists the first few distinct names as code. */
export function names(all: readonly string[]): string {
  const distinct = [...new Set(all)];
  const more = distinct.length - MAX_NAMES;
  return list([...distinct.slice(0, MAX_NAMES).map(asCode), ...(more > 0 ? [`${more} more`] : [])]);
}

/** The time between a moment in Unix ms and the snapshot. */
export function since(time: number, { now }: Facts): string {
  return formatDuration(Math.max(0, Math.round(now - time)), 'coarse');
}

export function describeLoad({ runnable, keys: { active } }: Facts): string {
  return `${jobsAre(runnable)} ready to run, and ${active.count || 'none'} ${active.count === 1 ? 'is' : 'are'} active.`;
}

export function describeLastStart(facts: Facts): string | false {
  return Number.isFinite(facts.lastStart) && `A job last started ${since(facts.lastStart, facts)} before the snapshot.`;
}

export function describeStalledCheck({ hasStalledCheck }: Facts): string {
  return hasStalledCheck
    ? 'A worker recently set the `stalled-check` key, although by default that key can outlive the worker by 30 seconds.'
    : 'The `stalled-check` key, which running workers set every 30 seconds by default, is missing.';
}

/** Names the queues that the scan found, starting with those most like this one. */
export function describeOtherQueues({ scan, queue }: Facts): string | false {
  if (!scan?.queues.length) return false;
  const wanted = letterPairs(queue);
  const similarity = (other: string): number => {
    const pairs = letterPairs(other);
    return [...pairs].filter((pair) => wanted.has(pair)).length / (pairs.size + wanted.size);
  };
  const closest = scan.queues.toSorted((a, b) => similarity(b) - similarity(a));
  return `This database also has queue keys under ${names(closest)}.`;
}

/** The pairs of adjacent letters in a queue’s name, ignoring its prefix. */
function letterPairs(queue: string): Set<string> {
  const name = queue.slice(Math.max(0, queue.lastIndexOf(':'))).toLowerCase();
  return new Set(Array.from(name, (_, i) => name.slice(i, i + 2)));
}
