/** Everything that the checks demand, in the words that the page lists and a failure quotes. */
import type { StepName } from './steps.ts';

/** The length of an idle gap, which outlasts a TTL of a year. */
export const IDLE_DAYS = 400;

/** Enough to exceed a limit of 100 attempts, however they are counted. */
export const CRASHES = 110;

const BY_STEP = {
  'run-later': {
    neverEarly:
      'A job must never be taken before it is due. A delay can be anything from 0 to a year, and all clocks agree.',
    delivery:
      'A due job must wait in Redis until a worker asks for it, even if its producer exits as soon as `add()` returns. It may be up to a second late.',
    dueOrder: 'Delayed jobs must run in order of due time. From step 4, this applies to jobs with the same priority.',
    once: '`take()` must remove the job that it returns, so that the next call doesn’t return it again.',
    ids: '`take()` must return an id exactly as it was added, or `null` if no job is due. Ids are unique strings that can contain any character, such as `order:42`.',
    idle: `Every rule, in every step, must still hold after the queue has been idle for ${IDLE_DAYS} days.`,
  },
  'two-workers': {
    oneWorker:
      'Each job must go to exactly one worker, whatever order their commands reach Redis in. That includes a job with no delay, which is due immediately.',
    loser: 'The worker that loses a race may return `null`, as long as a later `take()` gets any job that is left.',
  },
  sleep: {
    nextDue:
      '`nextDue()` must return the earliest due time of any delayed job as a Unix timestamp in milliseconds, even if that time has passed. We call it before any `take()`, and it must leave the jobs in the queue.',
    emptyQueue: '`nextDue()` must return `null` if the queue is empty.',
  },
  priority: {
    priority:
      '`take()` must return the due job with the lowest priority number, even when 50 jobs are due, and however long they have waited. The earlier due time breaks a tie. We check the order with one worker.',
    notDue: 'An urgent job that isn’t due must not hold up the others.',
  },
  fifo: {
    arrival:
      'Jobs that are added one after another, with no delay and the same priority, must run in that order. They may arrive within one millisecond, or come from different producers.',
    overflow:
      'Your tie-breaker must not leak into the priority, however many jobs are added. We add 1,100, and go on to 12,000 if your scores are about to overlap.',
  },
  crashes: {
    lease: `A job that is taken but not finished must be available again after 30 seconds, give or take one, however often that happens (we try ${CRASHES} times) and however many other jobs are waiting.`,
    keepsPriority: 'A job that returns must keep its priority.',
    finished: 'A job that is finished in time must never return.',
    crashInTake:
      'No job may be lost, or go to two workers at the same time, if a worker crashes between the commands of `take()`.',
    crashInWrite:
      'A crash inside `add()` or `finish()` must leave either the whole job, with its due time and priority, or nothing that `take()` or `nextDue()` can see. Later jobs must still run.',
    overlap:
      'Every rule must still hold when `take()` runs during `add()` or `finish()`, and when two calls of `add()` overlap.',
  },
} as const satisfies Record<StepName, Record<string, string>>;

export type RuleName = { [Step in StepName]: keyof (typeof BY_STEP)[Step] }[StepName];

export const RULES: Readonly<Record<RuleName, string>> = Object.assign({}, ...Object.values(BY_STEP));

/** Returns the text of the rules that a step adds. */
export const rulesOfStep = (step: StepName): string[] => Object.values(BY_STEP[step]);
