import { group } from 'd3-array';
/** Observations about a BullMQ queue as a whole. Each returns undefined if the paste does not support it. */
import { formatDuration } from '#lib/time.ts';
import { isBelievable } from '#emq/score-meaning.ts';
import { list } from '#ui/words.ts';
import { CLEAN_THEN_LIMIT } from '../advice.ts';
import { repeatedJob } from '../model/job-name.ts';
import type { Part, PastedQueue } from '../model/pasted-queue.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { LESSONS } from '../lessons.ts';
import { formatCount, formatDue, formatPast, jobCode, listJobs } from './phrases.ts';
import { RULES } from './run-order.ts';

const MANY_FINISHED_JOBS = 100_000;

const COUNTED_PARTS = [
  'active',
  'wait',
  'prioritized',
  'delayed',
  'paused',
  'waiting-children',
  'failed',
  'completed',
] as const;

const KEY_PURPOSES: readonly (readonly [part: Part, purpose: string])[] = [
  ['delayed', 'lists delayed jobs by due time'],
  ['active', 'lists the jobs that workers have taken'],
  ['completed', 'lists successful jobs by finish time'],
  ['failed', 'lists failed jobs by finish time'],
  ['waiting-children', 'lists jobs that are waiting for their children'],
  ['repeat', 'lists job schedulers by the time of their next run'],
  ['priority', 'stores job priorities in Bull and early BullMQ versions'],
  ['paused', 'holds waiting jobs during a pause in Bull and older BullMQ versions'],
  ['stalled', 'lists jobs whose locks will be checked, which includes healthy jobs'],
  ['marker', 'wakes idle workers'],
  ['pc', 'stores the last arrival number given to a prioritized job'],
  ['limiter', 'counts the jobs started in the current rate-limit period'],
  ['meta', 'stores the queue’s settings'],
];

export function describeCounts(queue: PastedQueue): Diagnosis | undefined {
  const counts = COUNTED_PARTS.flatMap((part) => {
    const size = queue.part(part)?.size;
    return size ? [{ size, state: part === 'wait' ? 'waiting' : part }] : [];
  });
  if (counts.length === 0) return undefined;
  const noun = counts.at(-1)!.size === 1 ? 'job' : 'jobs';
  return {
    id: 'counts',
    severity: 'note',
    title: `The queue has ${list(counts.map(({ size, state }) => `${formatCount(size)} ${state}`))} ${noun}.`,
    evidence: [
      'Counts alone don’t show whether a queue is busy or stuck. For that, you need to know how long its jobs have waited.',
    ],
    lesson: LESSONS.jobAge,
  };
}

export function describeIdleBacklog(queue: PastedQueue): Diagnosis | undefined {
  const hasBacklog = queue.part('wait')?.exists || queue.part('prioritized')?.exists;
  if (!hasBacklog || queue.part('active')?.exists !== false) return undefined;
  return {
    id: 'nothing-active',
    severity: 'warning',
    title: 'Jobs are waiting, but none is active.',
    evidence: [
      'A free worker normally takes a waiting job immediately. If you get the same result again, either no worker is running or something is holding the workers back.',
    ],
    fix: 'Check that the queue isn’t paused, and that a worker is running with the same queue name, prefix and Redis database.',
    lesson: LESSONS.noWorker,
  };
}

export function describeRetention(queue: PastedQueue): Diagnosis | undefined {
  const total = (queue.part('completed')?.size ?? 0) + (queue.part('failed')?.size ?? 0);
  if (total < MANY_FINISHED_JOBS) return undefined;
  return {
    id: 'finished-jobs',
    severity: 'warning',
    title: 'Finished jobs may be piling up.',
    evidence: [`The queue has ${formatCount(total)} finished jobs. By default, BullMQ never removes them.`],
    fix: CLEAN_THEN_LIMIT,
    lesson: LESSONS.memory,
  };
}

export function describeLimiter(queue: PastedQueue): Diagnosis | undefined {
  const { exists, timeToLive } = queue.part('limiter') ?? {};
  if (!exists) return undefined;
  return {
    id: 'limiter-in-use',
    severity: 'warning',
    title: 'A rate limit is in use and may have been reached.',
    evidence: [
      `The \`limiter\` counter exists${timeToLive ? ` and resets in ${formatDuration(timeToLive, 'coarse')}` : ''}.`,
    ],
    fix: 'Compare the counter with the `max` of your rate limit.',
    lesson: RULES['rate-limit'].href,
  };
}

export function describeNextSchedule(queue: PastedQueue, now: number): Diagnosis | undefined {
  const first = queue.part('repeat')?.entries[0];
  if (!first) return undefined;
  const title = `The next run of the scheduler ${jobCode(first.member)} ${formatDue(first.score, now)}.`;
  return { id: 'next-schedule', severity: 'note', title, evidence: [], lesson: LESSONS.schedulers };
}

export function describeDuplicateSchedules(queue: PastedQueue): Diagnosis | undefined {
  const keys = queue.part('repeat')?.entries.map(({ member }) => member) ?? [];
  const byJob = group(keys, (key) => repeatedJob(key) ?? key);
  const duplicates = [...byJob.values()].find(({ length }) => length > 1);
  if (!duplicates) return undefined;
  return {
    id: 'several-schedules',
    severity: 'warning',
    title: 'Several schedules have the same job name.',
    evidence: [
      `Their keys are ${listJobs(duplicates)}. Changing a job’s \`repeat\` options adds a schedule without removing the old one.`,
    ],
    fix: 'If you only want one, remove the others with `queue.removeRepeatableByKey()` (Bull, or BullMQ 5 and earlier).',
    lesson: LESSONS.schedulers,
  };
}

export function describeLastEvent(queue: PastedQueue, now: number): Diagnosis | undefined {
  // A stream id starts with the time in ms.
  const time = Number.parseInt(queue.part('events')?.value ?? '');
  if (!isBelievable(time)) return undefined;
  const title = `The latest event in the paste was at ${formatPast(time, now)}.`;
  return { id: 'last-event', severity: 'note', title, evidence: [], lesson: LESSONS.jobAge };
}

export function describeKeyPurpose(queue: PastedQueue): Diagnosis | undefined {
  const [part, purpose] = KEY_PURPOSES.find(([name]) => queue.part(name)?.exists) ?? [];
  if (!part) return undefined;
  const { entries, ids } = queue.part(part)!;
  const members = entries.length > 0 ? entries.map(({ member }) => member) : ids;
  const evidence = members.length > 0 ? [`It contains ${listJobs(members)}.`] : [];
  return {
    id: 'key-purpose',
    severity: 'note',
    title: `The \`${part}\` key ${purpose}.`,
    evidence,
    lesson: LESSONS.runOrder,
  };
}
