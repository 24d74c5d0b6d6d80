/** The measurements that must all be fine before a queue is called healthy. */
import { MINUTE, SECOND } from '#lib/time.ts';
import { quantity } from '#lib/words.ts';
import { bySeverity, isAlarm, isBackground } from '../diagnosis.ts';
import { countEvents, filterEvents, FINISHES, STARTS } from '../facts/events.ts';
import { dueTime, isObserved, latest } from '../facts/jobs.ts';
import { memoryUse } from '../facts/server.ts';
import type { Facts, ObservedQueue } from '../facts/types.ts';
import { REACTION_TIME } from '../facts/waits.ts';
import { duration, jobsAre } from '../format.ts';
import type { Match } from '../rules/apply.ts';
import { formatFlow } from '../rules/evidence.ts';
import { currentOutcomes, haveAllFailed } from '../rules/failures.ts';
import type { Sign } from '../rules/rule.ts';
import { isPrompt, rateWait } from '../rules/waiting.ts';
import { measureWaits } from './promptness.ts';

export interface Vital {
  /** What is true when the sign is fine. */
  readonly label: string;
  readonly state: 'fine' | 'worrying' | 'unknown';
  /** What was measured, or why nothing could be. */
  readonly value: string;
}

export type Reading = readonly [state: Vital['state'], value: string];
type Measure = (facts: Facts) => Reading;

/** Even the busiest queue may pause for this long. */
const QUIET_SPELL = 20 * SECOND;
const NOT_SHOWN: Reading = ['unknown', 'Not shown by this input'];
const OLD_SNAPSHOT: Reading = ['unknown', 'Needs the current version of the command'];

/** Measures recent work, which says nothing about a queue that has since gone quiet. */
function ofRecentWork(measure: (queue: ObservedQueue) => Reading): Measure {
  return ({ queue }) => {
    if (!isObserved(queue)) return NOT_SHOWN;
    const { lastStart, lastFinish, events } = queue.activity;
    const idleFor = queue.now - Math.max(lastStart, lastFinish);
    const isExpected =
      queue.schedulers.some(({ hasNextJob }) => hasNextJob) ||
      idleFor <= Math.max(QUIET_SPELL, 4 * (events.longestGap ?? 0));
    const [state, value] = measure(queue);
    const { jobs: active } = queue.keys.active;
    if (state === 'fine' && active.length > 0 && !queue.hasLock) return ['unknown', 'No worker holds the active jobs'];
    if (state !== 'fine' || active.length > 0 || (isExpected && idleFor < Infinity)) return [state, value];
    return ['unknown', idleFor < Infinity ? `No job has run for ${duration(idleFor)}` : 'No recent job to judge by'];
  };
}

const measureWrites: Measure = ({ server, queue }) => {
  const use = memoryUse(server);
  if (server.role === undefined || server.rdb_last_bgsave_status === undefined || use === undefined) {
    if (!queue?.activity) return NOT_SHOWN;
    return queue.activity.history === undefined ? OLD_SNAPSHOT : ['unknown', 'The server didn’t report its state'];
  }
  const lastWrite = queue?.activity?.events.newest;
  const state = use > 0 ? `Memory is ${Math.round(100 * use)}% full` : 'No memory limit';
  return [
    'fine',
    lastWrite === undefined ? `${state}, and no save has failed` : `Last write ${duration(queue!.now - lastWrite)} ago`,
  ];
};

const measureWorkers: Measure = ({ server, queue }) => {
  if (!queue?.activity) return NOT_SHOWN;
  const { now, keys, limiter, activity } = queue;
  if (queue.hasLock) {
    const progressAt = latest(keys.active.jobs.map((job) => job.progressAt));
    return [
      'fine',
      `${jobsAre(keys.active.count)} active${progressAt > 0 ? `, with progress ${duration(now - progressAt)} ago` : ''}`,
    ];
  }
  const idleFor = now - Math.max(activity.lastStart, activity.lastFinish);
  if (!activity.hasRecentWorker)
    return ['unknown', idleFor < Infinity ? `Last seen ${duration(idleFor)} ago` : 'No sign of a worker'];
  // An idle worker waits in a blocking command, unless it is sleeping through a rate limit.
  if (server.blocked_clients === 0 && idleFor > REACTION_TIME && !limiter)
    return ['unknown', 'No worker is waiting for a job'];
  return ['fine', idleFor < MINUTE ? `One ran a job ${duration(idleFor)} ago` : 'One checked in recently'];
};

const measureSuccess = ofRecentWork((queue) => {
  const { hasAllOutcomes, events, recent, isBull } = queue.activity;
  const finished = filterEvents(currentOutcomes(queue), ...FINISHES);
  // Large results or frequent progress can leave room for only a few jobs in the sample of events.
  const isTooFew = events.truncated && finished.length < 5;
  if (isTooFew && !isBull && recent && recent.completed >= Math.max(5, 10 * recent.failed))
    return ['fine', `${quantity(recent.completed, 'job')} completed recently, and ${recent.failed || 'none'} failed`];
  if (finished.length === 0) return ['unknown', 'No job has finished recently'];
  const successes = countEvents(finished, 'completed');
  const value =
    finished.length === 1 && successes === 1
      ? 'The last job succeeded'
      : `${successes} of the last ${finished.length} succeeded`;
  if (haveAllFailed(finished) && queue.keys.completed.count > 0) return ['worrying', value];
  if (!hasAllOutcomes) return ['unknown', `${value}, but failures may have been removed`];
  return isTooFew ? ['unknown', `${value}, which is too few to judge by`] : ['fine', value];
});

const measureThroughput = ofRecentWork((queue) => {
  const { history, trend, isBull, stuckFor, meanRun = 0 } = queue.activity;
  const flow = formatFlow(queue);
  if (history === undefined) return OLD_SNAPSHOT;
  if (!flow) return ['unknown', isBull ? 'Bull doesn’t record arrivals' : 'No recent arrivals on record'];
  const isShallow = queue.runnable <= Math.max(3, queue.keys.active.count);
  if (isPrompt(queue)) return [isShallow || trend !== 'growing' ? 'fine' : 'unknown', flow];
  if (trend === 'shrinking' && stuckFor <= Math.max(QUIET_SPELL, 3 * meanRun)) return ['fine', flow];
  const isBehind = trend === 'growing' || countEvents(history, 'ready') > 1.1 * countEvents(history, ...STARTS);
  return [isBehind && rateWait(queue) !== 'note' ? 'worrying' : 'unknown', flow];
});

const measureDueTimes: Measure = ({ queue }) => {
  const { count = 0, isExact = false, jobs = [] } = queue?.keys.delayed ?? {};
  if (isExact && count === 0) return ['fine', 'No jobs are delayed'];
  const last = jobs.at(-1);
  if (!queue || last?.score === undefined) return NOT_SHOWN;
  const due = dueTime(last) - queue.now;
  if (queue.activity?.hasLastDueTime ?? (isExact && count === jobs.length))
    return ['fine', due > 0 ? `The furthest is ${duration(due)} away` : 'No due time is in the future'];
  return ['unknown', `Only ${jobs.length} of ${isExact ? quantity(count, 'job') : 'the jobs'} checked`];
};

const SIGNS: Readonly<Record<Sign, readonly [label: string, measure: Measure]>> = {
  writes: ['Redis accepts writes', measureWrites],
  workers: ['Workers are active', measureWorkers],
  waits: ['Jobs start promptly', ofRecentWork(measureWaits)],
  success: ['Jobs succeed', measureSuccess],
  throughput: ['Work keeps up with arrivals', measureThroughput],
  dueTimes: ['Due times are plausible', measureDueTimes],
};

/** Returns undefined if the facts can’t be trusted, or if they aren’t from a snapshot and show nothing worrying. */
export function measureVitals(facts: Facts, matches: readonly Match[]): Vital[] | undefined {
  if (matches.some(({ rule }) => rule.isFinal)) return undefined;
  const vitals = (Object.keys(SIGNS) as Sign[]).map((sign) => measureSign(sign, facts, matches));
  return isObserved(facts.queue) || vitals.some(({ state }) => state === 'worrying') ? vitals : undefined;
}

function measureSign(sign: Sign, facts: Facts, matches: readonly Match[]): Vital {
  const [label, read] = SIGNS[sign];
  const [state, value] = read(facts);
  const [worst] = matches
    // An overdue job has a plausible due time, but hasn’t started promptly.
    .filter(({ id, rule }) => rule.signs && (id === 'overdue' ? sign === 'waits' : rule.signs.includes(sign)))
    .filter((match) => !isBackground(match))
    .toSorted(bySeverity);
  if (!worst) return { label, state, value };
  // A fine measurement, or one from another source, says nothing about the fault.
  const isMeasured = state !== 'fine' && worst.source === facts && (isObserved(facts.queue) || state !== 'unknown');
  return {
    label,
    state: isAlarm(worst) || state === 'worrying' ? 'worrying' : 'unknown',
    value: (worst.rule.signs?.[0] === sign && worst.value) || (isMeasured ? value : worst.title.slice(0, -1)),
  };
}
