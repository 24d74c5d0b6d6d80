/** Runs the score checks in {@link TROUBLES} on a key. */
import { isTime, timeOf } from '#engine/queue/index.ts';
import { CHECK_ACTIVE_JOBS } from '../advice.ts';
import { UNNAMED_JOB } from '../facts/model/pasted-queue.ts';
import type { KeyFacts, QueueFacts } from '../facts/types.ts';
import { duration, formatCount, formatDue, fromNow, names } from '../format.ts';
import type { Finding } from './finding.ts';
import { examine } from './score-formats.ts';
import { TROUBLES, type ScoreCheck, type ScoredJob, type Trouble } from './troubles.ts';
import { isPrompt } from './waiting.ts';

export const CLOCK_DOUBTS = {
  missing: 'The paste doesn’t say when it was taken, so this only applies if the output is recent.',
  later: 'You ran `TIME` after reading the set, so this only applies if you ran the commands close together.',
} as const;

interface ScoreContext {
  /** In Unix ms. */
  readonly now: number;
  /** What the key holds, besides what its scores mean. */
  readonly scope?: ScoreCheck['scopes'][number] | undefined;
  readonly noun?: 'job' | 'member';
  readonly arrivals?: number | undefined;
}

export function checkScores(facts: KeyFacts, { now, scope, noun = 'job', arrivals }: ScoreContext): Finding[] {
  const { meaning, clockDoubt } = facts;
  const key = examine(facts, now, arrivals);
  const all = facts.jobs.map((job): ScoredJob => {
    const { score = Number.NaN } = job;
    const dueAt = meaning && isTime(meaning) ? timeOf(score, meaning) : Number.NaN;
    return { ...job, score, dueAt };
  });
  return Object.entries<Trouble>(TROUBLES).flatMap(([id, { why, href, check }]) => {
    if (!check?.scopes.some((name) => name === meaning || name === scope)) return [];
    const jobs = all.filter((job, index) => check.affects(job, key, index));
    if (!jobs[0]) return [];
    const { dueAt } = jobs[0];
    const isPlural = jobs.length > 1;
    const doubt = id === 'overdue' && clockDoubt;
    const subject = `The ${noun}${isPlural ? 's' : ''} ${jobs[0].id === UNNAMED_JOB ? '' : `${names(jobs)} `}`;
    const due = dueAt > now ? `is due ${fromNow(dueAt - now)}` : formatDue(dueAt, now);
    return {
      id,
      severity: doubt ? 'warning' : check.severity,
      isAside: true,
      title: `${subject}${doubt ? 'may be overdue' : check.predicate[isPlural ? 1 : 0]}.`,
      jobs,
      ...(id !== 'overdue' &&
        dueAt > -Infinity && { value: id === 'never-due' ? 'A job is never due' : `A job ${due}` }),
      evidence: [
        check.severity !== 'note' &&
          id !== 'two-kinds' &&
          dueAt > 0 &&
          dueAt < Infinity &&
          `${isPlural ? 'The earliest' : 'It'} ${due}.`,
        id === 'timestamp-as-delay' && Number.isNaN(dueAt) && `Its delay is ${duration(jobs[0].delay!)}.`,
        why,
        facts.count > all.length &&
          check.severity !== 'note' &&
          `Only ${all.length} of the key’s ${formatCount(facts.count)} members were checked, so others may be affected too.`,
        !!doubt && CLOCK_DOUBTS[doubt],
      ],
      fix: check.fix,
      lesson: href,
    };
  });
}

export function checkDueTimes(queue: QueueFacts): Finding[] {
  const { now, keys, unlisted = [], limiter, hasLock } = queue;
  const delayed: KeyFacts = { ...keys.delayed, meaning: 'delayed', jobs: [...keys.delayed.jobs, ...unlisted] };
  // Busy or rate-limited workers promote nothing, and other rules weigh the harm of that.
  const isExplained = hasLock || keys.active.count > 0 || !!limiter;
  return checkScores(delayed, { now, scope: 'jobs' }).map((finding) =>
    finding.id === 'overdue' && isExplained
      ? { ...finding, severity: isPrompt(queue) ? 'note' : 'warning', fix: hasLock ? CHECK_ACTIVE_JOBS : finding.fix }
      : finding,
  );
}

export function checkOtherScores({ now, keys, arrivals }: QueueFacts): Finding[] {
  return (['wait', 'paused', 'active', 'prioritized', 'completed', 'failed'] as const).flatMap((part) =>
    checkScores(keys[part], { now, arrivals, scope: part === 'completed' || part === 'failed' ? undefined : 'jobs' }),
  );
}
