import { dueBound, MAX_PROMOTED, prioritizedScore, unpackPrioritized } from '#engine/queue/index.ts';
import type { ScoredMember } from '#engine/redis/index.ts';
import { findBlockers, type Blocker } from './blockers.ts';
import type { PastedQueue } from './model/pasted-queue.ts';
import { inSetOrder } from './model/set-order.ts';
import type { QueueFacts } from './types.ts';

/** Why a worker gets a particular job, or none. */
export type Reason = Blocker | 'wait' | 'due' | 'prioritized' | 'due-prioritized' | 'not-due' | 'empty' | 'unknown';

/** A key, field or setting that the paste omits. */
export type Gap = Blocker | 'limiter-expiry' | 'wait' | 'delayed' | 'prioritized' | 'priority' | 'groups';

export interface NextJob {
  /** Undefined if a worker would get no job, or the paste does not show which. */
  readonly job: string | undefined;
  readonly rule: Reason;
  /** What the paste omits that could change the prediction. */
  readonly gaps: readonly Gap[];
  /** The deciding sorted-set entry. If nothing is due, this is the earliest delayed job. */
  readonly entry?: ScoredMember | undefined;
}

/** Predicts the job that BullMQ’s `moveToActive` script returns now. It promotes due jobs first. */
export function nextJob(queue: PastedQueue, facts: QueueFacts): NextJob {
  const blockers = findBlockers(facts);
  const names = Object.keys(blockers) as Blocker[];
  const rule = names.find((name) => blockers[name]);
  const gaps = names.filter((name) => blockers[name] === undefined);
  const isExpiryUnknown = rule === 'rate-limit' && facts.limiter?.ttl === undefined;
  if (rule) return { job: undefined, rule, gaps: isExpiryUnknown ? [...gaps, 'limiter-expiry'] : gaps };
  const next = nextReady(queue, facts.now);
  return { ...next, gaps: [...gaps, ...next.gaps] };
}

function nextReady(queue: PastedQueue, now: number): NextJob {
  const gaps: Gap[] = [];
  const found = (rule: Reason, entry?: ScoredMember, job = entry?.member): NextJob => ({ job, rule, entry, gaps });

  const waiting = lastWaiting(queue);
  if (typeof waiting === 'string') return found('wait', undefined, waiting);
  if (waiting === undefined) {
    if (queue.part('wait')?.exists) return { job: undefined, rule: 'wait', gaps: [] };
    gaps.push('wait');
  }

  const { due, isComplete, completeUpTo, upcoming } = dueJobs(queue, now);
  const plain = due.find(({ member }) => !priorityOf(queue, member));
  if (plain) {
    if (plain.score > completeUpTo) gaps.push('delayed');
    if (priorityOf(queue, plain.member) === undefined) gaps.push('priority');
    return found('due', plain);
  }
  if (!isComplete) gaps.push('delayed');

  const prioritized = queue.part('prioritized');
  const head = prioritized?.head ?? unscored(prioritized?.first) ?? prioritized?.entries[0];
  const promoted = promotedEntries(queue, due);
  const [first] = inSetOrder([...(head ? [head] : []), ...promoted]);
  // The head’s score also matters if promoted jobs compete with it.
  if (prioritized?.head === undefined && (promoted.length > 0 || prioritized?.first === undefined)) {
    if (!first && prioritized?.exists) return found('prioritized');
    gaps.push('prioritized');
  }
  if (first) return found(first === head ? 'prioritized' : 'due-prioritized', first);
  if (upcoming) {
    const others: Gap[] = gaps.filter((gap) => gap !== 'delayed');
    if (upcoming.score > completeUpTo) others.push('delayed');
    return { job: undefined, rule: 'not-due', entry: upcoming, gaps: others };
  }
  if (!isEmpty(queue)) return found('unknown');
  if (queue.hasGroups) gaps.push('groups');
  return found('empty');
}

/** Whether the paste shows at least one place where jobs wait, and no sign of a waiting job. */
function isEmpty(queue: PastedQueue): boolean {
  const [wait, delayed, prioritized] = (['wait', 'delayed', 'prioritized'] as const).map((part) => queue.part(part));
  // Without scores, delayed jobs may or may not be due.
  const lacksScores = delayed?.exists && (delayed.entries.length === 0 || (delayed.size ?? 0) > delayed.entries.length);
  const isElsewhere = prioritized?.exists === undefined && queue.jobIds.some((id) => queue.isProbablyPrioritized(id));
  return (
    !lacksScores &&
    !isElsewhere &&
    !queue.part('paused')?.exists &&
    [wait, delayed, prioritized].some((part) => part?.exists !== undefined)
  );
}

/** The id that a worker would pop from `wait`, or null if the list is empty. */
function lastWaiting(queue: PastedQueue): string | null | undefined {
  const wait = queue.part('wait');
  const last = wait?.last;
  // BullMQ 4 keeps markers in the list, and a worker skips one.
  if (!last?.startsWith('0:')) return last;
  return wait?.size === 1 ? null : wait?.ids.at(-2);
}

interface DueJobs {
  /** What the next sweep promotes, earliest first. */
  readonly due: readonly ScoredMember[];
  /** Whether these are all of the due jobs. */
  readonly isComplete: boolean;
  readonly completeUpTo: number;
  /** The earliest job that is not yet due. */
  readonly upcoming: ScoredMember | undefined;
}

function dueJobs(queue: PastedQueue, now: number): DueJobs {
  const delayed = queue.part('delayed');
  const entries = delayed?.entries.filter(({ score }) => score >= 0) ?? [];
  const bound = dueBound(now);
  const count = entries.findIndex(({ score }) => score > bound);
  const due = entries.slice(0, count === -1 ? undefined : count).slice(0, MAX_PROMOTED);
  const completeUpTo = delayed?.completeUpTo ?? -Infinity;
  const isComplete = completeUpTo > bound || (due.length === MAX_PROMOTED && due.at(-1)!.score <= completeUpTo);
  // A job from the middle of a larger set is unlikely to be the earliest.
  const isOneOfMany = completeUpTo === -Infinity && (delayed?.size ?? 0) > entries.length;
  const next = count === -1 || isOneOfMany ? undefined : entries[count];
  return { due, isComplete, completeUpTo, upcoming: next && next.score < Infinity ? next : undefined };
}

/** Like the script, treats a non-numeric priority as 0. Undefined if the paste does not show it. */
function priorityOf(queue: PastedQueue, id: string): number | undefined {
  const priority = queue.job(id)?.field('priority');
  return priority === undefined ? undefined : Number(priority) || 0;
}

/** ZRANGE without scores reveals the first member but not its score. */
function unscored(member: string | null | undefined): ScoredMember | undefined {
  return typeof member === 'string' ? { member, score: -Infinity } : undefined;
}

/** The scores that due jobs get when they are promoted to `prioritized`. */
function promotedEntries(queue: PastedQueue, due: readonly ScoredMember[]): readonly ScoredMember[] {
  const pc = queue.part('pc')?.value;
  const arrivals = queue.part('prioritized')?.entries.map(({ score }) => unpackPrioritized(score).arrival) ?? [];
  const last =
    pc === undefined ? arrivals.reduce((highest, arrival) => Math.max(highest, arrival), 0) : Number(pc ?? 0);
  return due.map(({ member }, at) => ({
    member,
    score: prioritizedScore(priorityOf(queue, member) ?? 0, last + at + 1),
  }));
}
