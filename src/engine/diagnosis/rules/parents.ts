import { MINUTE } from '#lib/time.ts';
import { countUnfinished } from '../facts/events.ts';
import type { ObservedQueue } from '../facts/types.ts';
import { duration, examples, jobCode, jobsAre } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { HARMFUL_WAIT, isLongWait } from './waiting.ts';

const MIN_PILE = 5;
/** Until the first flow finishes, slow children look the same as children without a worker. */
const SLOW_CHILD = 3 * MINUTE;

export function waitingChildren(queue: ObservedQueue): Finding | undefined {
  const { now, keys, runnable } = queue;
  const { count, jobs: parents } = keys['waiting-children'];
  const [oldest] = parents;
  if (!oldest) return undefined;
  const blocked = parents.filter(({ failedChildren }) => failedChildren);
  const waited = now - (oldest.score ?? now);
  // Older snapshots don’t look at the children, so any failure since the parent was added may be one of them.
  const mayBeBlocked =
    oldest.failedChildren === undefined &&
    (keys.failed.jobs[0]?.finishedOn ?? 0) >= (oldest.timestamp ?? oldest.score!);
  const pile = count >= MIN_PILE && isLongWait(queue, waited) ? findPile(queue, waited) : undefined;
  if (blocked.length === 0 && !mayBeBlocked && !pile && waited < HARMFUL_WAIT) return undefined;
  const isStuck = (mayBeBlocked && runnable + keys.active.count === 0) || (pile === 'growing' && waited >= SLOW_CHILD);
  const state = pile === 'growing' ? 'piling up' : 'waiting for their children';
  return {
    severity: blocked.length > 0 || isStuck ? 'warning' : 'note',
    title: `Parent jobs are ${blocked.length > 0 ? 'blocked by failed children' : state}.`,
    value: `A parent has waited ${duration(waited)} for its children`,
    jobs: blocked,
    evidence: [
      `${jobsAre(count)} in \`waiting-children\`. Job ${jobCode(oldest.id)} has been there for ${duration(waited)}.`,
      pile === 'growing' && 'More keep arriving, and the snapshot shows none being released recently.',
      blocked.length > 0
        ? `The parents with a failed child include ${examples(blocked)}. By default, it blocks them indefinitely.`
        : 'The children may be slow, have failed, or be in a queue that has no worker.',
    ],
    fix: 'Find the children with `job.getDependencies()` and take a snapshot of their queue. If a child has failed, read the linked note before you act, because removing that child would release the parent.',
    lesson: LESSONS.stuckParent,
  };
}

/** Returns undefined if there is a sign that parents are being released. */
function findPile({ now, keys, activity }: ObservedQueue, waited: number): 'growing' | 'static' | undefined {
  const { starts, history = [], events } = activity;
  const { count, jobs } = keys['waiting-children'];
  const [first, last] = [now - waited, jobs.at(-1)!.score ?? now];
  const halfway = now - waited / 2;
  if (starts.some(({ at, job }) => job.isParent && at > halfway)) return undefined;
  // A parent may be removed when it completes, so also compare the pile’s share of the events with the queue’s growth.
  const share = (last - (events.oldest ?? now)) / Math.max(1, last - first);
  const arrivals = count * Math.min(1, Math.max(0, share));
  if (arrivals - countUnfinished(history) >= Math.max(3, arrivals / 2)) return undefined;
  return arrivals >= 3 && last > halfway ? 'growing' : 'static';
}
