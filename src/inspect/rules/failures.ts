import { MINUTE } from '#lib/time.ts';
import { tally } from '../facts/jobs.ts';
import type { ObservedQueue } from '../facts/types.ts';
import { LESSONS } from '../lessons.ts';
import type { Finding } from './finding.ts';
import { describeLastStart, jobsAre, names } from './phrases.ts';

/** Whether at least `count` of the outcomes are failures, and they make up at least `share` of them. */
function hasFailures(outcomes: string, count: number, share: number): boolean {
  const failures = tally(outcomes, 'frs');
  return failures >= count && failures >= share * outcomes.length;
}

/** Drops earlier outcomes if the latest run of successes would have had a chance below 1 in 1,000 at their rate. */
export function currentOutcomes({ activity: { outcomes } }: ObservedQueue): string {
  const streak = /^c*/.exec(outcomes)![0];
  const earlier = outcomes.slice(streak.length);
  const hasRecovered = streak.length >= 10 && (1 - failureShare(earlier)) ** streak.length < 0.001;
  return hasRecovered ? streak : outcomes;
}

export function failing(queue: ObservedQueue): Finding | undefined {
  const { now, keys, activity } = queue;
  const attempts = currentOutcomes(queue);
  const finished = attempts.replaceAll(/[rs]/g, '');
  const failedStarts = activity.starts.filter(({ ended }) => ended && ended.outcome !== 'completed');
  const jobs = failedStarts.map(({ job }) => job);

  const isWidespread =
    /^f{3,}$/.test(finished) || (hasFailures(finished.slice(0, 20), 5, 0.5) && !finished.startsWith('ccccc'));
  const isPersistent =
    /^[fr]{10}/.test(attempts) &&
    now - (activity.events.completed ?? 0) >= MINUTE &&
    jobs.some(({ attempts: made = 0 }) => made >= 3);
  const isFrequent = hasFailures(finished, 3, 0.15) || hasFailures(finished.slice(0, 10), 5, 0.5);
  const isSuspect =
    hasFailures(finished, 3, 0.1) ||
    hasFailures(finished, 2, 0.15) ||
    hasFailures(finished, 1, 0.25) ||
    hasFailures(finished.slice(0, 10), 3, 0) ||
    finished.startsWith('ff');
  const areAttemptsFailing = hasFailures(attempts.slice(0, 20), 5, 0.75);
  // Retries that go on to succeed do little harm, so it takes more of them to raise a doubt.
  const unresolved = attempts.replaceAll('s', '');
  const areRetriesCommon =
    hasFailures(unresolved, 5, 0.15) ||
    hasFailures(unresolved.slice(0, 20), 5, 0) ||
    hasFailures(attempts.slice(0, 40), 3, 0.4);
  if (!isWidespread && !isFrequent && !isSuspect && !areAttemptsFailing && !areRetriesCommon) return undefined;

  // Stored jobs overstate the share of failures if successful ones are removed.
  const isReliable = activity.hasAllOutcomes || keys.completed.count > 0;
  const isProblem = activity.hasAllOutcomes && (isWidespread || isPersistent);
  const isWarning = (isReliable && isFrequent) || (areAttemptsFailing && (isReliable || attempts.includes('r')));
  const isAboutJobs = isWidespread || isFrequent || (isSuspect && !areAttemptsFailing);
  const sample = isAboutJobs ? worstWindow(finished) : worstWindow(attempts);
  const summary = `${tally(sample, 'frs')} of the last ${sample.length} ${isAboutJobs ? 'jobs' : 'attempts'}${isReliable ? '' : ' on record'} failed`;
  return {
    severity: isProblem ? 'problem' : isWarning ? 'warning' : 'note',
    title: sample.length === 1 ? 'The only recent job has failed.' : `${summary}.`,
    value: summary,
    evidence: [
      jobs.length > 0 && `The handler didn’t succeed for ${names(jobs)}.`,
      attempts.includes('r') &&
        `Failed attempts are being retried, and ${jobsAre(keys.delayed.count).toLowerCase()} in \`delayed\`.`,
      `${jobsAre(keys.failed.count)} in \`failed\`.`,
      !isReliable && 'Successful jobs may have been removed, so this doesn’t show what share of all jobs fail.',
      describeLastStart(queue),
    ],
    fix: `Read \`failedReason\` on one of these jobs, which the snapshot leaves out, or log the worker’s \`failed\` event. ${
      keys.failed.count > 0
        ? 'After fixing the cause, call `job.retry()` on the jobs you want. `queue.retryJobs()` retries every stored failure, however old, and ignores priorities, as `job.retry()` does before BullMQ 6.4.'
        : attempts.includes('r')
          ? 'Jobs that have attempts left will run again by themselves, so fix the cause before those run out.'
          : 'The failed jobs weren’t kept, so add them again from your own records after fixing the cause.'
    }`,
    lesson: LESSONS.failedJobs,
  };
}

/** All of the outcomes, unless the latest ones are much worse. */
function worstWindow(outcomes: string): string {
  return [20, 10].reduce((worst, size) => {
    const recent = outcomes.slice(0, size);
    return failureShare(recent) > failureShare(worst) + 0.15 ? recent : worst;
  }, outcomes);
}

function failureShare(outcomes: string): number {
  return tally(outcomes, 'frs') / outcomes.length;
}
