import { bySeverity, isAlarm, isAtLeastAsSevere, mergeDiagnoses, type Diagnosis } from '../diagnosis.ts';
import type { Facts, ObservedQueue, QueueFacts } from '../facts/types.ts';
import * as active from './active-jobs.ts';
import { earlierFailures, failing, postponed } from './failures.ts';
import { toDiagnosis, type Finding, type NamedFinding } from './finding.ts';
import * as jobs from './jobs.ts';
import * as limits from './limits.ts';
import * as lookup from './lookup.ts';
import * as schedulers from './schedulers.ts';
import { checkDueTimes, checkOtherScores } from './scores.ts';
import { OTHER_SERVER_RULES, WRITE_RULES } from './server.ts';
import { overtaken, starved } from './starvation.ts';
import { conclude } from '../verdict/conclusion.ts';
import { SIGNS, type Sign, type Vital } from '../verdict/vitals.ts';
import { backlog } from './waiting.ts';
import * as workers from './workers.ts';

type AnyFacts = Facts<QueueFacts | undefined>;
type Check<Queue> = (queue: Queue, server: Facts['server']) => Finding | readonly Finding[] | undefined;

interface Rule {
  readonly id: string;
  readonly check: (facts: AnyFacts) => ReturnType<Check<never>>;
  /** The vital signs that it makes worrying, or unknown if it is only a note. */
  readonly signs?: readonly Sign[];
  /** Later findings that would only be its consequences. They still appear if they are more severe. */
  readonly explains?: readonly string[];
  /** The queue’s other facts can’t be trusted if this rule applies. */
  readonly isFinal?: boolean;
}

export interface Assessment {
  /** Most important first. */
  readonly diagnoses: readonly Diagnosis[];
  /** Missing if the input shows none of them. */
  readonly vitals: readonly Vital[] | undefined;
  /** Every finding, including those that a cause explains. */
  readonly findings: readonly NamedFinding[];
}

function ofQueue(check: Check<QueueFacts>): Rule['check'] {
  return ({ queue, server }) => queue && check(queue, server);
}

/** For a rule that needs to know what the queue has been doing. */
function ofActivity(check: Check<ObservedQueue>): Rule['check'] {
  return ({ queue, server }) => queue?.activity && check({ ...queue, activity: queue.activity }, server);
}

function ofServer(rules: typeof WRITE_RULES): Rule['check'] {
  return ({ queue, server }) => rules.flatMap((rule) => rule(server, queue) ?? []);
}

const WAITING = ['backlog', 'overdue', 'late-schedule'];
const STOPPED = [...WAITING, 'no-worker', 'not-promoted', 'left-delayed', 'no-recent-worker', 'starved', 'overtaken'];
const LIMITS = ['concurrency', 'rate-limit', 'worker-rate-limit'];

/** Causes come before their consequences. */
const RULES: readonly Rule[] = [
  {
    id: 'writes',
    check: ofServer(WRITE_RULES),
    signs: ['writes'],
    explains: [...STOPPED, 'no-lock', 'lock-not-renewed'],
  },
  { id: 'unreadable', check: ofActivity(lookup.unreadable), isFinal: true },
  { id: 'wrong-type', check: ofActivity(lookup.wrongKeyType), isFinal: true },
  { id: 'not-found', check: ofActivity(lookup.notFound), explains: STOPPED },
  { id: 'paused', check: ofQueue(limits.paused), signs: ['waits'], explains: [...STOPPED, ...LIMITS] },
  { id: 'left-in-paused', check: ofQueue(limits.leftInPaused), signs: ['waits'], explains: STOPPED },
  { id: 'recently-stalled', check: ofActivity(active.recentlyStalled), signs: ['workers'] },
  {
    id: 'no-lock',
    check: ofQueue(active.stalled),
    signs: ['workers'],
    explains: [...STOPPED, ...LIMITS, 'lock-not-renewed', 'long-running'],
  },
  {
    id: 'lock-not-renewed',
    check: ofActivity(active.lockNotRenewed),
    signs: ['workers'],
    explains: [...STOPPED, ...LIMITS, 'long-running'],
  },
  { id: 'long-running', check: ofActivity(active.longRunning), signs: ['workers'], explains: [...WAITING, ...LIMITS] },
  { id: 'postponed', check: ofActivity(postponed), signs: ['success'] },
  { id: 'rate-limit', check: ofQueue(limits.rateLimitReached), signs: ['waits'], explains: WAITING },
  {
    id: 'concurrency',
    check: ofQueue(limits.concurrencyReached),
    signs: ['waits'],
    explains: [...WAITING, 'worker-rate-limit'],
  },
  { id: 'no-hash', check: ofQueue(jobs.missingHash), signs: ['success'] },
  { id: 'clock-skew', check: ofActivity(workers.clockSkew), signs: ['dueTimes'], explains: ['early-jobs'] },
  { id: 'early-jobs', check: ofActivity(workers.earlyJobs), signs: ['dueTimes'] },
  { id: 'no-worker', check: ofQueue(workers.noWorker), signs: ['workers', 'waits'], explains: STOPPED },
  { id: 'worker-rate-limit', check: ofQueue(limits.workerRateLimit), signs: ['waits'], explains: WAITING },
  { id: 'left-delayed', check: ofActivity(workers.leftDelayed), signs: ['waits'], explains: WAITING },
  { id: 'no-next-run', check: ofQueue(schedulers.deadScheduler), signs: ['dueTimes'] },
  { id: 'failing', check: ofActivity(failing), signs: ['success'], explains: ['earlier-failures'] },
  { id: 'earlier-failures', check: ofActivity(earlierFailures), signs: ['success'] },
  { id: 'failing-scheduler', check: ofQueue(schedulers.failingScheduler), signs: ['success'] },
  { id: 'duplicate-adds', check: ofActivity(jobs.duplicateAdds), signs: ['throughput'] },
  { id: 'starved', check: ofActivity(starved), signs: ['waits'], explains: WAITING },
  { id: 'overtaken', check: ofActivity(overtaken), signs: ['waits'], explains: WAITING },
  { id: 'backlog', check: ofActivity(backlog), signs: ['waits'], explains: WAITING },
  { id: 'several-schedules', check: ofQueue(schedulers.severalSchedules) },
  { id: 'due-times', check: ofQueue(checkDueTimes), signs: ['dueTimes'] },
  { id: 'scores', check: ofQueue(checkOtherScores) },
  { id: 'late-schedule', check: ofQueue(schedulers.lateScheduler), signs: ['waits'] },
  { id: 'waiting-children', check: ofActivity(jobs.waitingChildren), signs: ['waits'] },
  {
    id: 'timing-unknown',
    check: ofActivity(lookup.timingUnknown),
    signs: ['workers', 'waits', 'throughput', 'dueTimes'],
  },
  { id: 'server', check: ofServer(OTHER_SERVER_RULES) },
  { id: 'finished-jobs', check: ofQueue(jobs.finishedJobs) },
  { id: 'no-recent-worker', check: ofActivity(workers.noRecentWorker), signs: ['workers'] },
  { id: 'ended-scheduler', check: ofQueue(schedulers.endedScheduler) },
  { id: 'info-denied', check: ofActivity(lookup.infoDenied) },
];

interface Match {
  readonly rule: Rule;
  readonly finding: NamedFinding;
}

/**
 * Applies every rule to the facts.
 * @param isContradicted whether the rest of the input reports a problem that may concern this queue
 */
export function assess(facts: AnyFacts, isContradicted = false): Assessment {
  const findings: NamedFinding[] = [];
  const matches: Match[] = [];
  for (const rule of RULES) {
    for (const found of [rule.check(facts) ?? []].flat()) {
      const finding = { id: rule.id, ...found };
      findings.push(finding);
      const isExplained = matches.some(
        (cause) =>
          (cause.finding.explains ?? cause.rule.explains)?.includes(finding.id) &&
          isAtLeastAsSevere(cause.finding, finding),
      );
      if (!isExplained) matches.push({ rule, finding });
    }
    if (matches.at(-1)?.rule.isFinal) break;
  }
  const diagnoses = mergeDiagnoses(matches.map(({ finding }) => toDiagnosis(finding)));
  if (matches.at(-1)?.rule.isFinal) return { diagnoses, vitals: undefined, findings };

  const vitals = (Object.keys(SIGNS) as Sign[]).map((sign) => measure(sign, facts, matches));
  const { queue } = facts;
  if (queue?.activity && diagnoses.every(isBackground))
    diagnoses.unshift(toDiagnosis(conclude({ ...queue, activity: queue.activity }, vitals, isContradicted)));
  const isInformative = queue?.activity ?? vitals.some(({ state }) => state === 'worrying');
  return { diagnoses, vitals: isInformative ? vitals : undefined, findings };
}

function isBackground(finding: Pick<Diagnosis, 'severity' | 'isAside'>): boolean {
  return !!finding.isAside && !isAlarm(finding);
}

function measure(sign: Sign, facts: AnyFacts, matches: readonly Match[]): Vital {
  const [label, read] = SIGNS[sign];
  const [state, value] = read(facts);
  const [worst] = matches
    // An overdue job has a plausible due time, but hasn’t started promptly.
    .filter(({ rule, finding }) => (finding.id === 'overdue' ? sign === 'waits' : rule.signs?.includes(sign)))
    .filter(({ finding }) => !isBackground(finding))
    .toSorted((a, b) => bySeverity(a.finding, b.finding));
  if (!worst) return { label, state, value };
  const { rule, finding } = worst;
  const measured = facts.queue?.activity || state !== 'unknown' ? value : finding.title.slice(0, -1);
  return {
    label,
    state: isAlarm(finding) || state === 'worrying' ? 'worrying' : 'unknown',
    value: (rule.signs?.[0] === sign && finding.value) || measured,
  };
}
