import type { Snapshot } from '../snapshot/schema.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { deriveFacts, type Facts, type Finding } from './facts.ts';
import * as jobs from './jobs.ts';
import * as limits from './limits.ts';
import { deadScheduler, endedScheduler } from './schedulers.ts';
import * as server from './server.ts';
import { starved } from './starvation.ts';
import * as workers from './workers.ts';

interface Rule {
  readonly id: string;
  readonly check: (facts: Facts) => Finding | undefined;
  /** Later rules that would only report its consequences. They still appear if they are more severe. */
  readonly explains?: readonly string[];
  /** The rest of the snapshot can’t be trusted if this rule applies. */
  readonly isFinal?: boolean;
  /** Its notes are compatible with a healthy queue. */
  readonly isAside?: boolean;
}

const WAITING = ['no-worker', 'overdue', 'workers-busy', 'backlog'];
const STOPPED = [...WAITING, 'starved', 'no-recent-worker', 'not-promoted'];
const LIMITS = ['concurrency', 'worker-rate-limit'];

/** Causes come before their consequences. */
const RULES: readonly Rule[] = [
  { id: 'unreadable', check: server.unreadable, isFinal: true },
  { id: 'wrong-type', check: server.wrongKeyType, isFinal: true },
  { id: 'replica', check: server.replica, explains: [...STOPPED, 'stalled', 'lock-not-renewed'], isAside: true },
  { id: 'memory-full', check: server.memoryFull, explains: ['no-worker', 'overdue', 'finished-jobs'] },
  { id: 'not-found', check: server.notFound, explains: STOPPED },
  { id: 'paused', check: limits.paused, explains: [...STOPPED, ...LIMITS, 'left-in-paused'] },
  { id: 'left-in-paused', check: limits.leftInPaused, explains: WAITING },
  { id: 'stalled', check: workers.stalled, explains: [...STOPPED, ...LIMITS, 'lock-not-renewed', 'recently-stalled'] },
  { id: 'lock-not-renewed', check: workers.lockNotRenewed, explains: [...STOPPED, 'long-running'] },
  { id: 'manual-rate-limit', check: limits.manualRateLimit, explains: WAITING },
  { id: 'global-rate-limit', check: limits.globalRateLimit, explains: WAITING },
  { id: 'long-running', check: workers.longRunning, explains: [...WAITING, 'worker-rate-limit'] },
  { id: 'concurrency', check: limits.concurrencyReached, explains: [...WAITING, 'worker-rate-limit'] },
  { id: 'worker-rate-limit', check: limits.workerRateLimit, explains: WAITING },
  { id: 'missing-hash', check: jobs.missingHash },
  { id: 'no-worker', check: workers.noWorker, explains: STOPPED },
  { id: 'overdue', check: workers.overdue, explains: STOPPED },
  { id: 'not-promoted', check: workers.notPromoted },
  { id: 'dead-scheduler', check: deadScheduler },
  { id: 'recently-stalled', check: jobs.recentlyStalled },
  { id: 'failing', check: jobs.failing },
  { id: 'starved', check: starved, explains: WAITING },
  { id: 'workers-busy', check: workers.workersBusy, explains: ['backlog'] },
  { id: 'waiting-children', check: jobs.waitingChildren },
  { id: 'backlog', check: jobs.backlog },
  { id: 'timing-unknown', check: server.timingUnknown },
  { id: 'eviction-policy', check: server.evictionPolicy },
  { id: 'finished-jobs', check: server.finishedJobs, isAside: true },
  { id: 'no-recent-worker', check: workers.noRecentWorker },
  { id: 'ended-scheduler', check: endedScheduler, isAside: true },
  { id: 'info-denied', check: server.infoDenied, isAside: true },
];

const RANK = { problem: 0, warning: 1, healthy: 2, note: 3 } as const;

/** Returns at least one diagnosis, ordered by severity and then from cause to consequence. */
export function diagnoseSnapshot(snapshot: Snapshot): Diagnosis[] {
  const facts = deriveFacts(snapshot);
  const found: (Rule & { readonly finding: Finding })[] = [];
  for (const rule of RULES) {
    const finding = rule.check(facts);
    if (!finding) continue;
    const isExplained = found.some(
      (cause) =>
        !isAside(cause) && cause.explains?.includes(rule.id) && RANK[cause.finding.severity] <= RANK[finding.severity],
    );
    if (!isExplained) found.push({ ...rule, finding });
    if (rule.isFinal) break;
  }
  const diagnoses = found.map(({ id, finding }) => toDiagnosis(id, finding));
  if (found.every(isAside)) diagnoses.push(toDiagnosis('healthy', jobs.healthy(facts)));
  return diagnoses.toSorted((a, b) => RANK[a.severity] - RANK[b.severity]);
}

function isAside(match: Rule & { readonly finding: Finding }): boolean {
  return match.isAside === true && match.finding.severity === 'note';
}

function toDiagnosis(id: string, finding: Finding): Diagnosis {
  return { id, ...finding, evidence: finding.evidence.filter((sentence) => sentence !== false) };
}
