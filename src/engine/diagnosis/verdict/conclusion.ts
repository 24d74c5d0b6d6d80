import { list } from '#lib/words.ts';
import type { Diagnosis } from '../diagnosis.ts';
import type { ObservedQueue } from '../facts/types.ts';
import { LESSONS } from '../lessons.ts';
import { describeLoad } from '../rules/evidence.ts';
import { PROMPT_WAIT } from '../rules/waiting.ts';
import { sampledSpan } from './promptness.ts';
import type { Vital } from './vitals.ts';

/** The verdict on replies about a queue that no rule can describe. */
export const NO_JOB_STATE: Diagnosis = {
  id: 'no-job-state',
  severity: 'note',
  title: 'The paste doesn’t show the state of the queue’s jobs.',
  evidence: [],
  lesson: undefined,
};

/** The verdict on a snapshot that no finding explains. Nothing else can call a queue healthy. */
export function conclude(queue: ObservedQueue, vitals: readonly Vital[], isContradicted: boolean): Diagnosis {
  const { keys, activity } = queue;
  const unconfirmed = vitals.filter(({ state }) => state !== 'fine');
  const evidence = [
    describeLoad(queue),
    keys.active.count > keys.active.jobs.length &&
      `Only the oldest ${keys.active.jobs.length} active jobs were checked.`,
    !activity.hasAllSchedulers && `Only the earliest ${queue.schedulers.length} schedulers were checked.`,
  ].filter((sentence) => sentence !== false);
  const lesson = LESSONS.healthCheck;
  const span = sampledSpan(queue);
  const coverage = `${span ? `Job starts were only checked for the last ${span}` : 'No recent start was found to check'}, so earlier lateness wouldn’t show.`;
  if (unconfirmed.length === 0 && !isContradicted)
    return {
      id: 'healthy',
      severity: 'healthy',
      title: 'The queue looks healthy.',
      caveat: `${coverage} A snapshot can’t see wrong results, skipped cron runs, jobs that were never added or faults outside its sample, and it can miss duplicate schedules or a debounce that never fires.`,
      evidence,
      lesson,
    };
  if (unconfirmed.length === 0) {
    const reason = 'The other findings may be from an earlier time, or from a client that can’t reach this server.';
    return {
      id: 'inconclusive',
      severity: 'inconclusive',
      title: 'The snapshot itself shows no problem.',
      evidence: [reason],
      lesson,
    };
  }
  const claims = unconfirmed.map(
    ({ label }) => `that ${label.replace(/^(?!Redis)./, (letter) => letter.toLowerCase())}`,
  );
  return {
    id: 'inconclusive',
    severity: 'inconclusive',
    title: 'No known cause was found, but not everything could be checked.',
    evidence: [`The snapshot can’t confirm ${list(claims).replace(/ and (?=that)/, ' or ')}.`, ...evidence],
    fix: nextStep(queue),
    lesson,
  };
}

function nextStep({ now, runnable, keys, activity }: ObservedQueue): string {
  if (activity.history === undefined)
    return 'This snapshot comes from an older version of the command. Run the one on this page, which checks more.';
  if (activity.isBull) return 'Bull keeps no record of events, so check the unknown signs in your own logs or metrics.';
  return runnable + keys.active.count === 0 && now - activity.lastStart > PROMPT_WAIT
    ? 'Take another snapshot while jobs are arriving. If some should be arriving now, check the producer’s logs, and that it uses the same server, database, prefix and queue name.'
    : 'Take another snapshot in a few minutes. If the same signs are unknown, check them in your own logs or metrics.';
}
