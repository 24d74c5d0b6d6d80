import { DAY, HOUR, MINUTE } from '#lib/time.ts';
import { quantity } from '#lib/words.ts';
import { RETRY_JOBS } from '../advice.ts';
import { countEvents, countStreak, filterEvents, FINISHES, STARTS } from '../facts/events.ts';
import { latest, pendingJobs } from '../facts/jobs.ts';
import type { Activity, ObservedQueue } from '../facts/types.ts';
import { duration, examples, jobCode, jobsAre } from '../format.ts';
import { LESSONS } from '../lessons.ts';
import { describeLastStart } from './evidence.ts';
import type { Finding } from './finding.ts';
import { HARMFUL_WAIT } from './waiting.ts';

type Outcomes = Activity['outcomes'];

const RETRY_ADVICE = `Read \`failedReason\` on one of the failed jobs, which the snapshot leaves out, and fix the cause. ${RETRY_JOBS}`;
const BACKOFF_ADVICE =
  'Read `failedReason` on one of these jobs, which the snapshot leaves out. Jobs that have attempts left will run again by themselves, so fix the cause before those run out.';
const LOG_ADVICE =
  'The failed jobs are no longer in `failed`, so they have been either retried or removed. Log the worker’s `failed` event to see the error.';

const countFailures = (outcomes: Outcomes): number => countEvents(outcomes, 'failed', 'requeued', 'recovered');
const failureShare = (outcomes: Outcomes): number => countFailures(outcomes) / outcomes.length;

/** Whether every finished job has failed, and there are too many for that to be a coincidence. */
export const haveAllFailed = (jobs: Outcomes): boolean => jobs.length >= 3 && !jobs.includes('completed');

/** Whether at least `count` of the latest `size` outcomes are failures, and they make up at least `share` of them. */
function hasFailures(outcomes: Outcomes, { count = 1, share = 0, size = Infinity }): boolean {
  const sample = outcomes.slice(0, size);
  return countFailures(sample) >= count && failureShare(sample) >= share;
}

/** Drops earlier outcomes if the latest run of successes would have had a chance below 1 in 1,000 at their rate. */
export function currentOutcomes({ activity: { outcomes } }: ObservedQueue): Outcomes {
  const streak = countStreak(outcomes, 'completed');
  const hasRecovered = streak >= 10 && (1 - failureShare(outcomes.slice(streak))) ** streak < 0.001;
  return hasRecovered ? outcomes.slice(0, streak) : outcomes;
}

/** Rates the jobs that completed or failed for good. */
function rateJobs(jobs: Outcomes): Finding['severity'] | undefined {
  const isMostlyFailing = hasFailures(jobs, { count: 5, share: 0.5, size: 20 }) && countStreak(jobs, 'completed') < 5;
  if (haveAllFailed(jobs) || isMostlyFailing) return 'problem';
  const warnings = [
    { count: 3, share: 0.15 },
    { count: 10, share: 0.1 },
    { count: 5, size: 10 },
  ];
  if (warnings.some((limit) => hasFailures(jobs, limit))) return 'warning';
  const doubts = [
    { count: 3, share: 0.1 },
    { count: 2, share: 0.15 },
    { share: 0.25 },
    { count: 3, size: 10 },
    { count: 2, size: 2 },
  ];
  return doubts.some((limit) => hasFailures(jobs, limit)) ? 'note' : undefined;
}

/** Rates all attempts. Retries that go on to succeed do little harm, so it takes more of them to matter. */
function rateAttempts(attempts: Outcomes, { now, activity }: ObservedQueue): Finding['severity'] | undefined {
  const retried = activity.starts.map(({ job }) => job).filter(({ attempts: made = 0 }) => made >= 3);
  const failingSince = activity.events.completed ?? Math.min(...retried.map(({ timestamp = now }) => timestamp));
  const failuresInARow = countStreak(attempts, 'failed', 'requeued');
  if (failuresInARow >= 10 && retried.length > 0 && now - failingSince >= MINUTE) return 'problem';
  const unresolved = attempts.filter((outcome) => outcome !== 'recovered');
  if (hasFailures(attempts, { count: 5, share: 0.75, size: 20 }) || hasFailures(unresolved, { count: 20, share: 0.3 }))
    return 'warning';
  const isCommon =
    hasFailures(unresolved, { count: 5, share: 0.15 }) || hasFailures(unresolved, { count: 5, size: 20 });
  return isCommon || hasFailures(attempts, { count: 3, share: 0.4, size: 40 }) ? 'note' : undefined;
}

/** Lowers the severity of failures that aren’t harming jobs now. `age` is the time since the latest, in ms. */
export function lowerWithAge(severity: Finding['severity'], age: number): Finding['severity'] {
  if (age > 7 * DAY) return 'note';
  return age > HOUR && severity === 'problem' ? 'warning' : severity;
}

/** Whether the failed jobs have left `failed`, and as many have become ready since without being added or requeued. */
function wereRetried({ keys, activity: { history = [], events } }: ObservedQueue): boolean {
  const stored = keys.failed.jobs.filter(({ finishedOn = Infinity }) => finishedOn >= (events.oldest ?? 0)).length;
  const gone = countEvents(history, 'failed') - stored;
  const since = history.slice(0, history.indexOf('failed'));
  const returned = countEvents(since, 'ready') - countEvents(since, 'added', 'requeued', 'recovered');
  return stored < 3 && gone > stored && returned >= gone;
}

export function failing(queue: ObservedQueue): Finding | undefined {
  const { now, keys, activity } = queue;
  const attempts = currentOutcomes(queue);
  const finished = filterEvents(attempts, ...FINISHES);
  const isRetrying = finished.length < attempts.length;
  const [ofJobs, ofAttempts] = [rateJobs(finished), isRetrying ? rateAttempts(attempts, queue) : undefined];
  const worst = (['problem', 'warning', 'note'] as const).find((level) => level === ofJobs || level === ofAttempts);
  if (!worst) return undefined;

  // Stored jobs overstate the share of failures if successful ones are removed.
  const isReliable = activity.hasAllOutcomes || keys.completed.count > 0;
  const storedSeverity = worst !== 'note' && (isReliable || attempts.includes('requeued')) ? 'warning' : 'note';
  const sample = worstWindow(worst === ofJobs ? finished : attempts);
  const summary = `${countFailures(sample)} of the last ${sample.length} ${worst === ofJobs ? 'jobs' : 'attempts'}${isReliable ? '' : ' on record'} failed`;
  if (attempts[0] === 'completed' && wereRetried(queue))
    return {
      severity: 'note',
      title: 'Jobs failed earlier, but seem to have been retried.',
      evidence: [`${summary}. They have left \`failed\`, and as many jobs have since gone back into the queue.`],
      lesson: LESSONS.failedJobs,
    };
  const failures = activity.starts.filter(({ ended }) => ended && ended.outcome !== 'completed');
  const lastFailure = latest([activity.events.failed, ...failures.map(({ ended }) => ended!.at)]);
  const age = now - (lastFailure > 0 ? lastFailure : activity.lastFinish);
  const when = age > HOUR ? `, most recently ${duration(age)} ago` : '';
  return {
    severity: lowerWithAge(activity.hasAllOutcomes ? worst : storedSeverity, age),
    title: `${sample.length === 1 ? 'The only job on record failed' : summary}${when}.`,
    value: summary,
    evidence: [
      failures.length > 0 && `The latest failures include ${examples(failures.map(({ job }) => job))}.`,
      isRetrying &&
        `Failed attempts are being retried, and ${jobsAre(keys.delayed.count).toLowerCase()} in \`delayed\`.`,
      `${jobsAre(keys.failed.count)} in \`failed\`.`,
      !isReliable && 'Successful jobs may have been removed, so this doesn’t show what share of all jobs fail.',
      describeLastStart(queue),
    ],
    fix: keys.failed.count > 0 ? RETRY_ADVICE : isRetrying ? BACKOFF_ADVICE : LOG_ADVICE,
    lesson: LESSONS.failedJobs,
  };
}

/** All of the outcomes, unless the latest ones are much worse. */
function worstWindow(outcomes: Outcomes): Outcomes {
  return [20, 10]
    .map((size) => outcomes.slice(0, size))
    .reduce((worst, recent) => (failureShare(recent) > failureShare(worst) + 0.15 ? recent : worst), outcomes);
}

/** Finds failures that came in a burst, before the sampled events or the latest run of successes. */
export function earlierFailures({ now, keys, activity }: ObservedQueue): Finding | undefined {
  const { recent: { failed, completed, firstFailure } = {}, history = [], events } = activity;
  if (!failed || failed < 10 || firstFailure === undefined || events.oldest === undefined) return undefined;
  // Completed jobs may have been removed, so their number is also estimated from the current rate.
  const estimate =
    countEvents(history, 'completed') * Math.max(1, (now - firstFailure) / Math.max(1, now - events.oldest));
  const share = failed / (failed + Math.max(completed ?? 0, estimate));
  if (share < 0.1) return undefined;
  const summary = `${quantity(failed, 'job')} failed in the last ${duration(now - firstFailure)}`;
  return {
    severity: share < 0.25 ? 'note' : 'warning',
    title: `${summary}.`,
    value: summary,
    evidence: [
      `That is roughly ${Math.round(100 * share)}% of the jobs that finished in that time, including ${examples(keys.failed.jobs)}.`,
      'The latest jobs have mostly succeeded, so the cause may have gone, or it may come and go.',
    ],
    fix: RETRY_ADVICE,
    lesson: LESSONS.failedJobs,
  };
}

/** A few jobs that fail every time are too rare to show in the failure rate of a busy queue. */
export function manyAttempts(queue: ObservedQueue): Finding | undefined {
  const jobs = [...pendingJobs(queue), ...queue.activity.starts.map(({ job }) => job)]
    .filter(({ attempts = 0, finishedOn }) => attempts > 5 && !finishedOn)
    .toSorted((a, b) => b.attempts! - a.attempts!);
  if (!jobs[0]) return undefined;
  const { id, attempts = 0, timestamp } = jobs[0];
  const others = jobs.filter((job) => job.id !== id);
  return {
    severity: attempts > 10 ? 'warning' : 'note',
    title: `Job ${jobCode(id)} has used ${quantity(attempts, 'attempt')} without succeeding.`,
    jobs,
    evidence: [
      !!timestamp && `It was added ${duration(queue.now - timestamp)} before the snapshot, and is still being retried.`,
      others.length > 0 && `Other jobs with more than 5 attempts include ${examples(others)}.`,
      'A job doesn’t reach `failed` until it runs out of attempts, so alerts on failed jobs miss it.',
    ],
    fix: 'Read the job’s `failedReason` and `opts.attempts`. If the error is permanent, make the handler throw an `UnrecoverableError`, which ends the retries.',
    lesson: LESSONS.failedJobs,
  };
}

/** Finds jobs that keep starting and being put back without failing. */
export function postponed({ now, activity }: ObservedQueue): Finding | undefined {
  const { history = [], outcomes, events, starts, longestWait } = activity;
  const [putBack, started] = [countEvents(history, 'requeued'), countEvents(history, ...STARTS)];
  const recovered = countEvents(history, 'recovered');
  if (putBack < 10 || putBack <= started / 2 || recovered >= putBack / 2 || outcomes.includes('requeued'))
    return undefined;
  const isBlocked = Math.min(longestWait, now - (events.completed ?? 0)) >= HARMFUL_WAIT;
  const summary = `${putBack} of the last ${started} starts ended with the job being put back`;
  return {
    severity: isBlocked ? 'problem' : 'note',
    title: 'Jobs keep being put back instead of finishing.',
    value: summary,
    evidence: [
      `${summary}, and those jobs haven’t completed since. The latest to start was ${examples(starts.slice(0, 1).map(({ job }) => job))}.`,
      'A handler does this with `moveToDelayed()` or `rateLimit()`. Neither uses up an attempt, so it can go on for ever.',
    ],
    fix: 'Check that what these jobs are waiting for can still happen, such as an API accepting requests again. Make the handler give up when `job.attemptsStarted` gets too high.',
    lesson: LESSONS.failedJobs,
  };
}
