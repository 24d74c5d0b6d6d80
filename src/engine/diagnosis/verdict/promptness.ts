/**
 * The sign “Jobs start promptly”. It is fine if the waiting jobs are prompt, no delayed job can have started more than
 * 10 s late, and no other job waited for a minute and five run times. A start whose wait is unknown counts against it
 * only if no job is waiting. The rule in late-starts.ts also takes it away if a shorter wait came from a gap in the starts.
 */
import { quantity } from '#lib/words.ts';
import type { ObservedQueue } from '../facts/types.ts';
import { duration, formatWait } from '../format.ts';
import { isLongWait, isPrompt, isPromptWait, PROMPT_WAIT } from '../rules/waiting.ts';
import type { Reading } from './vitals.ts';

/** A late start only makes this unknown. Its finding decides whether the sign is worrying. */
export function measureWaits(queue: ObservedQueue): Reading {
  const current = queue.runnable > 0 ? measureCurrentWait(queue) : undefined;
  if (current && current[0] !== 'fine') return current;
  const { count, hasUnknown, plain, other } = queue.activity.waits;
  if (count === 0) return current ?? ['fine', 'No job is waiting'];
  const plainWait = plain?.least ?? 0;
  const otherWait = other ? other.at - other.readyFrom : 0;
  const sample = `${count === 1 ? 'one job' : quantity(count, 'job')} that started in the last ${sampledSpan(queue)}`;
  const [worst] = queue.activity.lateStarts;
  if (worst && worst.least > PROMPT_WAIT) return ['unknown', `A recent job started ${formatWait(worst)} late`];
  if (otherWait > PROMPT_WAIT)
    return ['unknown', `A job’s due time is uncertain, so it may have waited up to ${duration(otherWait)}`];
  if (hasUnknown)
    return current
      ? ['fine', `${current[1]}, though not every wait is known for the ${sample}`]
      : ['unknown', `Not every wait is known for the ${sample}`];
  const value = `The ${sample} waited at most ${duration(Math.max(plainWait, otherWait))}`;
  return [isLongWait(queue, plainWait, queue.activity.typicalRun) ? 'unknown' : 'fine', value];
}

/** How far back the sampled starts go, in words. Undefined if there are none. */
export function sampledSpan({ now, activity: { waits } }: ObservedQueue): string | undefined {
  return waits.from === undefined ? undefined : duration(now - waits.from);
}

function measureCurrentWait(queue: ObservedQueue): Reading {
  const { knownWait, meanRun } = queue.activity;
  const value = `The oldest job has waited ${formatWait(knownWait)}`;
  if (!isPrompt(queue)) return [isLongWait(queue) ? 'worrying' : 'unknown', value];
  return [isPromptWait(knownWait.most, meanRun) ? 'fine' : 'unknown', value];
}
