/** Puts the parts of a wait into words. */
import { list, quantity } from '#lib/words.ts';
import type { JobRecord, Span } from '../record/run-record.ts';
import { jobLabel, roughTime } from './labels.ts';
import { accountForWait } from './account.ts';
import type { Explanation } from './lessons.ts';
import { isSameReason, lifeAt, NOTICEABLE, splitDatabase, type Blocker, type Run, type WaitPart } from './wait.ts';

export interface DescribedPart extends Explanation {
  readonly ms: number;
}

export interface DescribedWait {
  readonly parts: readonly DescribedPart[];
  /** Whether the causes took turns too often to list, so that each part is the total for one cause. */
  readonly isTotalled: boolean;
}

/** Parts with the same reason, which are described together. */
type Group = readonly [WaitPart, ...WaitPart[]];

const MAX_PARTS = 6;
const MAX_NAMES = 3;

export function describeWait(run: Run, job: JobRecord, span: Span): DescribedWait {
  const parts = accountForWait(run, job, span).filter(({ cause }) => cause !== 'round-trip');
  const totals = groupParts(parts, true).filter((group) => durationOf(group) >= NOTICEABLE);
  const noticeable = parts.filter((part) => totals.some(([first]) => isSameReason(first, part)));
  const consecutive = groupParts(noticeable, false);
  const isTotalled = consecutive.length > Math.max(MAX_PARTS, totals.length);
  const groups = isTotalled ? totals : consecutive.filter((group) => durationOf(group) >= NOTICEABLE);
  return {
    parts: groups.map((group) => ({ ms: durationOf(group), ...describeGroup(run, job, span, group) })),
    isTotalled,
  };
}

function groupParts(parts: readonly WaitPart[], joinsDistant: boolean): Group[] {
  const groups: [WaitPart, ...WaitPart[]][] = [];
  for (const part of parts) {
    const group = (joinsDistant ? groups : groups.slice(-1)).find(([first]) => isSameReason(first, part));
    if (group) group.push(part);
    else groups.push([part]);
  }
  return groups;
}

function durationOf(group: Group): number {
  return group.reduce((sum, { from, to }) => sum + to - from, 0);
}

function describeGroup(run: Run, job: JobRecord, span: Span, group: Group): Explanation {
  const [{ cause, process = '', limit, from }] = group;
  const worker = `The worker in ${process}`;
  switch (cause) {
    case 'not-due':
      return { text: 'It was not due yet.' };
    case 'no-worker':
      return {
        text: `No worker was running on this queue.${describeOtherWorkers(run, job, group)}`,
        lesson: 'noWorker',
      };
    case 'worker-closed':
      return { text: `${worker} had been closed.`, lesson: 'noWorker' };
    case 'worker-paused':
      return { text: `${worker} was paused.`, lesson: 'noWorker' };
    case 'worker-not-started':
      return { text: `${worker} had not been started with run().`, lesson: 'noWorker' };
    case 'process-ended':
      return {
        text: `No worker was running, because ${process} ${describeEnd(run, process, from)}.`,
        lesson: 'noWorker',
      };
    case 'frozen':
      return { text: `${process} was frozen, so its worker could not ask for a job.`, lesson: 'stalled' };
    case 'disconnected':
      return { text: `${process} was disconnected from Redis.`, lesson: 'connections' };
    case 'reconnecting':
      return { text: `${worker} had not resumed yet after losing its connection.`, lesson: 'connections' };
    case 'clock-behind':
      return { text: `The clock of ${process} was behind, so the job did not look due to it.`, lesson: 'skew' };
    case 'queue-paused':
      return { text: 'The queue was paused.', lesson: 'paused' };
    case 'limiter':
      return {
        text: 'The queue was rate-limited, because its limiter allowed no more jobs in that period.',
        lesson: 'rateLimit',
      };
    case 'manual-rate-limit':
      return { text: 'The queue was rate-limited by a call to rateLimit().', lesson: 'rateLimit' };
    case 'worker-rate-limited':
      return {
        text: `${worker} was sleeping until the end of a rate limit that it had run into.`,
        lesson: 'rateLimit',
      };
    case 'worker-asleep':
      return {
        text: `${worker} had a free slot but was asleep. An idle worker only checks the queue when Redis wakes it or its sleep times out.`,
        lesson: 'asleep',
      };
    case 'event-loop-blocked':
      return {
        text: `Synchronous code was blocking the event loop of ${process}, so its worker could not fill a free slot.`,
        lesson: 'stalled',
      };
    case 'global-concurrency': {
      const holders = limit ? `, and it was taken up by ${nameBlockers(group)}` : '';
      return { text: `The queue’s global concurrency was ${limit}${holders}.`, lesson: 'concurrency' };
    }
    case 'slots-held': {
      const slots = limit === 1 ? 'The worker’s only slot was' : `All ${limit} worker slots were`;
      return {
        text: `${limit ? `${slots} held by` : 'The workers were busy with'} ${nameBlockers(group)}.`,
        lesson: 'concurrency',
      };
    }
    case 'jobs-ahead':
      return describeJobsAhead(span, group);
    case 'children':
      return describeChildren(group);
    case 'failed-child': {
      const isOne = new Set(blockersOf(group).map((child) => child.job)).size === 1;
      const children = `Its ${isOne ? 'child' : 'children'} ${nameBlockers(group)} had failed.`;
      return {
        text: `${children} A parent waits until a failed child is retried and succeeds, or is removed.`,
        lesson: 'stuckParent',
      };
    }
    case 'round-trip':
    case 'unknown':
      return {
        text:
          span.state === 'waiting-children'
            ? 'The cause is unknown: the record shows no unfinished child.'
            : 'The cause is unknown. A worker seemed to have a free slot but did not ask for a job.',
      };
  }
}

function describeEnd(run: Run, process: string, at: number): string {
  const ended = run.result.processes.findLast(({ name, endedAt = Infinity }) => name === process && endedAt <= at);
  const { endedAt = at } = ended ?? {};
  const fault = run.spec.faults.find((other) => other.process === process && other.at === endedAt);
  return `${fault?.kind === 'kill' ? 'was killed' : 'ended'} at ${roughTime(endedAt)}`;
}

/** Points out the likeliest mistakes: a worker on another database, prefix or queue. */
function describeOtherWorkers(run: Run, job: JobRecord, [part]: Group): string {
  const { workers, jobs } = run.result.record;
  const own = workers.find(({ queue, from }) => queue === job.queue && from >= part.from);
  if (own) return ` The first one started in ${own.process}.`;
  const [name, database] = splitDatabase(job.queue);
  const shortName = name.slice(name.lastIndexOf(':'));
  const running = workers.filter(({ queue, process, from }) => {
    return queue !== job.queue && from < part.to && (lifeAt(run, process, part.to)?.endedAt ?? Infinity) > part.from;
  });
  const inOtherDatabase = running.find(({ queue }) => splitDatabase(queue)[0] === name);
  if (inOtherDatabase) {
    const [, other] = splitDatabase(inOtherDatabase.queue);
    return ` The worker in ${inOtherDatabase.process} was using database ${other}, but the job is in database ${database}.`;
  }
  const withOtherPrefix = running.find(({ queue }) => splitDatabase(queue)[0].endsWith(shortName));
  const used = new Set(jobs.map(({ queue }) => queue));
  const other = withOtherPrefix ?? running.find(({ queue }) => !used.has(queue)) ?? running[0];
  if (!other) return '';
  const difference = withOtherPrefix ? 'was using a different prefix' : 'was running on a different queue';
  return ` The worker in ${other.process} ${difference}: “${other.queue}” rather than “${job.queue}”.`;
}

const NO_PRIORITY = ' without a priority';

function describeJobsAhead(span: Span, group: Group): Explanation {
  const ahead = new Map<string, Set<JobRecord>>();
  for (const other of blockersOf(group)) {
    if (other.span.order < span.order || other.from < (span.dueAt ?? 0)) continue;
    const { spans } = other.job;
    const kind = comparePriority(span.priority, spans[spans.indexOf(other.span) - 1]?.priority);
    ahead.set(kind, (ahead.get(kind) ?? new Set<JobRecord>()).add(other.job));
  }
  const behind = list([...ahead].map(([kind, jobs]) => quantity(jobs.size, 'job') + kind));
  return {
    text: `It was behind ${behind || 'other jobs'}. The time went to ${nameBlockers(group)}.`,
    lesson: ahead.has(NO_PRIORITY) ? 'noPriority' : span.priority ? 'priority' : 'backlog',
  };
}

function comparePriority(own: number | undefined, other: number | undefined): string {
  if (!own) return '';
  if (!other) return NO_PRIORITY;
  return other === own ? ' with the same priority' : ` with a ${other < own ? 'smaller' : 'larger'} priority number`;
}

function describeChildren(group: Group): Explanation {
  const isOne = new Set(blockersOf(group).map(({ job }) => job)).size === 1;
  return { text: `Its ${isOne ? 'child' : 'children'} ${nameBlockers(group)} had not finished yet.` };
}

function blockersOf(group: Group): Blocker[] {
  return group.flatMap(({ blockers }) => blockers);
}

/** Names the jobs that took up most of the time, and counts the rest. */
function nameBlockers(group: Group): string {
  const times = new Map<JobRecord, number>();
  for (const part of group) {
    for (const { job, from, to } of part.blockers) {
      times.set(job, (times.get(job) ?? 0) + Math.min(to, part.to) - Math.max(from, part.from));
    }
  }
  const named = [...times].toSorted((a, b) => b[1] - a[1]).slice(0, MAX_NAMES);
  const rest = times.size - named.length;
  return list([...named.map(([job]) => jobLabel(job)), ...(rest > 0 ? [quantity(rest, 'other job')] : [])]);
}
