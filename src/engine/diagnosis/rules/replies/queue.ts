/** Observations about a BullMQ queue as a whole. Each returns undefined if the paste does not support it. */
import { isBelievable } from '#engine/queue/index.ts';
import { list } from '#lib/words.ts';
import { countStuck, type Part, type PastedQueue } from '../../facts/model/pasted-queue.ts';
import type { PasteFacts, QueueReplies } from '../../facts/subject.ts';
import { formatCount, formatDue, formatPast, jobCode, listJobs } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';
import { COUNTS_SKIPPED } from '../../parse/problems.ts';
import type { Finding } from '../finding.ts';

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

const stateOf = (part: Part): string => (part === 'wait' ? 'waiting' : part);

export function unknownLibrary({ queue }: QueueReplies): Finding | undefined {
  if (!queue.isAmbiguous) return undefined;
  return {
    severity: 'note',
    title: 'These keys may not belong to BullMQ.',
    evidence: [
      'Other queues use the same key names. The rest of this answer only applies if you use BullMQ with a custom prefix.',
    ],
    lesson: LESSONS.otherSystems,
  };
}

/** Reports the last of several sets of counts, and any earlier stuck set, which may belong to another queue. */
export function replacedCounts({ queue }: QueueReplies): Finding | undefined {
  const part = (['wait', ...COUNTED_PARTS] as const).find((name) => queue.part(name)?.doubtfulChange);
  if (!part) return undefined;
  const [from, to] = queue.part(part)!.doubtfulChange!.map(formatCount);
  // If the last set is stuck too, its alarm already leads.
  const backlog = countStuck((name) => queue.part(name)?.size) > 0 ? 0 : queue.part('active')?.largestStuckBacklog;
  const earlier = backlog ? `, but an earlier one shows ${formatCount(backlog)} waiting and none active` : '';
  return {
    severity: 'note',
    title: `The last set of counts shows ${listCounts(queue) ?? 'no jobs'}${earlier}.`,
    evidence: [`The number of ${stateOf(part)} jobs changes from ${from} to ${to}, so the paste may mix queues.`],
    fix: 'If these are different queues, paste one at a time.',
    lesson: LESSONS.overview,
  };
}

/** Says that some counts were skipped while others were read. The parser’s note has the details. */
export function skippedCounts({ queues, problems }: PasteFacts): Finding | undefined {
  if (queues.length === 0 || !problems.some(({ message }) => message.startsWith(COUNTS_SKIPPED))) return undefined;
  return {
    severity: 'note',
    title: 'Some counts could not be read, so they were not checked.',
    lesson: LESSONS.overview,
  };
}

/** Lists the states that have jobs, as in “2 active and 30 waiting jobs”. Returns undefined if none has. */
function listCounts(queue: PastedQueue): string | undefined {
  const counts = COUNTED_PARTS.flatMap((part) => {
    const size = queue.part(part)?.size;
    return size ? [{ size, state: stateOf(part) }] : [];
  });
  if (counts.length === 0) return undefined;
  const noun = counts.at(-1)!.size === 1 ? 'job' : 'jobs';
  return `${list(counts.map(({ size, state }) => `${formatCount(size)} ${state}`))} ${noun}`;
}

export function describeCounts({ queue }: QueueReplies): Finding | undefined {
  const counts = listCounts(queue);
  if (!counts) return undefined;
  return {
    severity: 'note',
    title: `The queue has ${counts}.`,
    evidence: [
      'Counts alone don’t show whether a queue is busy or stuck. For that, you need to know how long its jobs have waited.',
    ],
    lesson: LESSONS.jobAge,
  };
}

export function describeNextSchedule({ queue, now }: QueueReplies): Finding | undefined {
  const first = queue.part('repeat')?.entries[0];
  if (!first) return undefined;
  const title = `The next run of the scheduler ${jobCode(first.member)} ${formatDue(first.score, now)}.`;
  return { severity: 'note', title, lesson: LESSONS.schedulers };
}

export function describeLastEvent({ queue, now }: QueueReplies): Finding | undefined {
  // A stream id starts with the time in ms.
  const time = Number.parseInt(queue.part('events')?.value ?? '');
  if (!isBelievable(time)) return undefined;
  const title = `The latest event in the paste was at ${formatPast(time, now)}.`;
  return { severity: 'note', title, lesson: LESSONS.jobAge };
}

export function describeKeyPurpose(queue: PastedQueue): Finding | undefined {
  const [part, purpose] = KEY_PURPOSES.find(([name]) => queue.part(name)?.exists) ?? [];
  if (!part) return undefined;
  const { entries, ids } = queue.part(part)!;
  const members = entries.length > 0 ? entries.map(({ member }) => member) : ids;
  return {
    id: 'key-purpose',
    severity: 'note',
    title: `The \`${part}\` key ${purpose}.`,
    evidence: [members.length > 0 && `It contains ${listJobs(members)}.`],
    lesson: LESSONS.runOrder,
  };
}
