/** Sentences that several rules give as evidence. Each is `false` if the facts don’t support it. */
import { quantity } from '#lib/words.ts';
import { countEvents, STARTS } from '../facts/events.ts';
import { dueTime } from '../facts/jobs.ts';
import type { ObservedQueue, QueueFacts } from '../facts/types.ts';
import { asCode, duration, formatWait, jobCode, jobsAre, listJobs } from '../format.ts';

export const CONFIRM = 'It is too early to be sure, so take another snapshot in 30 seconds.';

export function describeLoad({ runnable, activity, keys: { active } }: QueueFacts): string | false {
  return (
    !!activity &&
    `${jobsAre(runnable)} ready to run, and ${active.count || 'none'} ${active.count === 1 ? 'is' : 'are'} active.`
  );
}

export function describeLastStart({ now, activity }: QueueFacts): string | false {
  const lastStart = activity?.lastStart ?? -Infinity;
  return Number.isFinite(lastStart) && `A job last started ${duration(now - lastStart)} before the snapshot.`;
}

export function describeWait({ runnable, activity }: QueueFacts): string | false {
  return !!activity && runnable > 0 && `The oldest sampled job has waited ${formatWait(activity.knownWait)}.`;
}

/** `104 jobs became ready and 50 started in 2 min`, or undefined if the snapshot doesn’t count them. Retries count again. */
export function formatFlow({ now, activity: { history, events } }: ObservedQueue): string | undefined {
  if (!history?.length || events.oldest === undefined) return undefined;
  return `${quantity(countEvents(history, 'ready'), 'job')} became ready and ${countEvents(history, ...STARTS)} started in ${duration(now - events.oldest)}`;
}

export function describeOverdue({ now, keys, ready, runnable }: QueueFacts): string | false {
  const head = keys.delayed.jobs.find((job) => dueTime(job) >= 0);
  if (!head || runnable === ready) return false;
  return `${jobsAre(runnable - ready)} overdue in \`delayed\`. Job ${jobCode(head.id)} was due ${duration(now - dueTime(head))} before the snapshot.`;
}

export function describeStalledCheck({ activity }: QueueFacts): string | false {
  if (!activity) return false;
  return activity.hasStalledCheck
    ? 'A worker recently set the `stalled-check` key, although by default that key can outlive the worker by 30 seconds.'
    : 'The `stalled-check` key, which running workers set every 30 seconds by default, is missing.';
}

/** Names the queues that the scan found, starting with those most like this one. */
export function describeOtherQueues({ lookup }: QueueFacts): string | false {
  if (!lookup?.scan?.queues.length) return false;
  const wanted = letterPairs(lookup.queue);
  const similarity = (other: string): number => {
    const pairs = letterPairs(other);
    return pairs.intersection(wanted).size / (pairs.size + wanted.size);
  };
  const closest = lookup.scan.queues.toSorted((a, b) => similarity(b) - similarity(a));
  return `This database also has queue keys under ${listJobs(closest, asCode)}.`;
}

/** The pairs of adjacent letters in a queue’s name, ignoring its prefix. */
function letterPairs(queue: string): Set<string> {
  const name = queue.slice(Math.max(0, queue.lastIndexOf(':'))).toLowerCase();
  return new Set(Array.from(name, (_, i) => name.slice(i, i + 2)));
}
