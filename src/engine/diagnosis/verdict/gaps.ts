import type { Source } from '../facts/subject.ts';
import { LESSONS } from '../lessons.ts';
import { RUN_ORDER } from '../rules/replies/run-order.ts';

/** Something that the paste neither shows nor rules out. */
export interface Possibility {
  readonly id: string;
  /** A full sentence, in which backticks mark code. */
  readonly text: string;
  readonly lesson: string;
}

/** What may be true of a BullMQ queue when a paste leaves out the evidence. */
const GAPS = {
  paused: ['The queue may be paused.', RUN_ORDER.paused.href],
  concurrency: ['The queue may have reached a global concurrency limit.', RUN_ORDER.concurrency.href],
  'rate-limit': [
    'A rate limit, set on either the queue or its workers, may be holding jobs back.',
    RUN_ORDER['rate-limit'].href,
  ],
  'limiter-expiry': [
    'The rate limit may no longer apply, because the paste doesn’t show the counter’s TTL.',
    RUN_ORDER['rate-limit'].href,
  ],
  'no-worker': ['There may be no worker running for this queue.', LESSONS.noWorker],
  'stuck-active': ['The workers may be occupied by jobs that never finish.', LESSONS.stuckActive],
  starvation: ['Low-priority jobs may be starved by more urgent ones.', LESSONS.starvation],
  wait: ['There may be jobs in `wait`, which would run first.', RUN_ORDER.wait.href],
  delayed: ['There may be jobs in `delayed` that are already due.', RUN_ORDER.due.href],
  prioritized: ['There may be urgent jobs in `prioritized` that the paste doesn’t show.', RUN_ORDER.prioritized.href],
  priority: [
    'The due job may have a priority, which could put it behind other jobs.',
    RUN_ORDER['due-prioritized'].href,
  ],
  groups: ['Jobs may be waiting in BullMQ Pro groups.', LESSONS.starvation],
} as const;

/** Lists gaps in the order of the table, which starts with those that stop a queue. */
export function findGaps({ pasted, otherKeys }: Source): readonly Possibility[] {
  if (otherKeys?.[0]?.system) {
    const text = 'The workers may be stopped, busy or listening to another queue.';
    return [{ id: 'no-worker', text, lesson: LESSONS.otherSystems }];
  }
  if (!pasted) return [];
  const gaps: (keyof typeof GAPS)[] = [...pasted.next.gaps];
  // An idle worker leaves only `stalled-check`, which doesn’t show that it is taking jobs.
  if (!pasted.queue.hasLock) gaps.push('no-worker');
  if (pasted.queue.part('active')?.exists !== false) gaps.push('stuck-active');
  if (pasted.queue.part('prioritized')?.exists) gaps.push('starvation');
  return Object.entries(GAPS)
    .filter(([id]) => gaps.some((gap) => gap === id))
    .map(([id, [text, lesson]]) => ({ id, text, lesson }));
}
