/** Judges the level in which the worker reads each score as a due time. */
import { DAY, formatDuration, SECOND } from '#lib/time.ts';
import { code } from '#lib/words.ts';
import { scoreOf, type Formula } from '../formula/formula.ts';
import { formatNumber } from '../numbers.ts';
import { createJob, NINE, sumOf } from './facts.ts';
import type { DelayedJob, Outcome, TimelinePicture } from './outcome.ts';
import { ScoredSet } from './scored-set.ts';

/** When each job is added and how long it should wait, on an axis that is 60 units long. */
type Plan = Readonly<Record<string, readonly [offset: number, delay: number]>>;

const PLAN: Plan = { reminder: [0, 50], retry: [10, 10], survey: [20, 15] };
/** In ms. Working in seconds and converting back may leave a fraction. */
const TOLERANCE = 0.5;
const YEAR = 365 * DAY;

function describeFault({ member, score, addedAt, dueAt }: DelayedJob): string {
  if (score < YEAR)
    return `${code(member)} runs immediately. As a time in milliseconds, its score is ${score < 0 ? 'before' : 'in'} 1970.`;
  if (score <= addedAt)
    return `${code(member)} runs immediately, because its score is not in the future when it is added.`;
  if (score > dueAt + 2 * YEAR)
    return `${code(member)} waits for years. Its score is far larger than \`now\`, which is already in milliseconds.`;
  const error = `${formatDuration(Math.round(Math.abs(score - dueAt)))} ${score < dueAt ? 'early' : 'late'}`;
  return `${code(member)} runs ${error}. Its score is ${formatNumber(Number((score - addedAt).toFixed(2)))} ms after it was added.`;
}

/** Schedules the jobs from `start`, in Unix ms, with each unit of the plan lasting `unit` ms. */
function schedule(formula: Formula, plan: Plan, start: number, unit: number): Outcome {
  const redis = new ScoredSet();
  const jobs = Object.entries(plan).map(([member, [offset, delay]]) => {
    const [addedAt, dueAt] = [start + offset * unit, start + (offset + delay) * unit];
    const job = createJob(member, { now: addedAt, seconds: (delay * unit) / SECOND });
    const score = scoreOf(formula, job.values, member);
    redis.add(member, score);
    return { job, member, score, addedAt, dueAt, isWronged: Math.abs(Math.max(score, addedAt) - dueAt) >= TOLERANCE };
  });
  const victim = jobs.find(({ isWronged }) => isWronged);
  const capture = (now: number): TimelinePicture => ({
    ...redis.capture(),
    scene: 'timeline',
    time: now / SECOND,
    span: [start, start + 60 * unit],
    jobs,
    sums: [sumOf(formula, (victim ?? jobs[0]!).job)],
  });
  const pictures = [capture(start)];
  if (victim) return { fault: describeFault(victim), pictures };
  for (let job = redis.pop(); job; job = redis.pop()) pictures.push(capture(job.score));
  return { fault: undefined, pictures };
}

/** Tries short delays on whole seconds, and then delays from nothing to weeks, between seconds. @throws {NotFiniteError} */
export function judgeDelay(formula: Formula): Outcome {
  const first = schedule(formula, PLAN, NINE, SECOND);
  if (first.fault) return first;
  const later = schedule(formula, { ...PLAN, retry: [10, 0] }, NINE + YEAR + 750, DAY);
  return later.fault ? { ...later, fault: `The first three jobs were fine, but a year later ${later.fault}` } : first;
}
