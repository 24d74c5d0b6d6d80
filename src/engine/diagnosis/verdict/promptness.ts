/** The sign “Jobs start promptly”. It is fine only if every sampled start is known to have been prompt. */
import { max } from 'd3-array';
import { quantity } from '#lib/words.ts';
import { readyJobs } from '../facts/jobs.ts';
import type { ObservedQueue } from '../facts/types.ts';
import { latenessOf, waitOf } from '../facts/waits.ts';
import { duration } from '../format.ts';
import { isLongWait, isPrompt, isPromptWait, PROMPT_WAIT } from '../rules/waiting.ts';
import type { Reading } from './vitals.ts';

/** A late start only makes this unknown. Its finding decides whether the sign is worrying. */
export function measureWaits(queue: ObservedQueue): Reading {
  const current = queue.runnable > 0 ? measureCurrentWait(queue) : undefined;
  if (current && current[0] !== 'fine') return current;
  const { count, hasUnknown, plain, other } = queue.activity.waits;
  if (count === 0) return current ?? ['fine', 'No job is waiting'];
  const plainWait = plain ? plain.at - plain.readyAt : 0;
  const otherWait = other ? other.at - other.readyFrom : 0;
  const sample = `${count === 1 ? 'one job' : quantity(count, 'job')} that started in the last ${sampledSpan(queue)}`;
  const lateness = max(queue.activity.lateStarts, latenessOf) ?? 0;
  if (lateness > PROMPT_WAIT) return ['unknown', `A recent job started ${duration(lateness)} late`];
  if (otherWait > PROMPT_WAIT) return uncertain(otherWait);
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
  const { now, activity } = queue;
  const value = `The oldest job has waited ${duration(activity.longestWait)}`;
  if (!isPrompt(queue)) return [isLongWait(queue) ? 'worrying' : 'unknown', value];
  // The hash of a retried job doesn’t say when it became ready again, and a busy queue’s events cover only seconds.
  const retried = readyJobs(queue).find(({ queuedAt, processedOn }) => !queuedAt && processedOn);
  if (retried && isLongWait(queue, now - retried.processedOn!))
    return ['unknown', `A retried job has waited for up to ${duration(now - retried.processedOn!)}`];
  const delayed = readyJobs(queue).filter((job) => job.promotion ?? job.delay);
  const most = max(delayed, (job) => waitOf({ at: now, job }, activity.events)?.most) ?? 0;
  return isPromptWait(most, activity.meanRun) ? ['fine', value] : uncertain(most);
}

function uncertain(most: number): Reading {
  const bound = most < Infinity ? `, so it may have waited up to ${duration(most)}` : '';
  return ['unknown', `A job’s due time is uncertain${bound}`];
}
