/** BullMQ's keys, scores and scripts, and the steps that figures take with them. */
export { backoffDelay, type Backoff } from './backoff.ts';
export { bitLength, hex, lostBits, unpackBits, type BitField } from './bits.ts';
export { fitsPriority, hasQueuePrefix, meaningInQueue, meaningOf, scoreMeaning, timeUnitOf } from './infer-meaning.ts';
export type { RepeatOptions } from './job-scheduler.ts';
export { jobKey, MAIL, queueKeys, type QueuePart } from './keys.ts';
export { nextSlot } from './next-slot.ts';
export { Queue } from './queue.ts';
export {
  isBelievable,
  isTime,
  MANY_ADDS,
  plainTime,
  SCORE_FIELDS,
  timeOf,
  type PackedSet,
  type ScoreMeaning,
} from './score-meaning.ts';
export {
  delayedScore,
  delayedScores,
  dueBound,
  fireTime,
  MAX_PRIORITY,
  millisecondBand,
  exactPrioritizedScore,
  prioritizedScore,
  SCORES_PER_MS,
  SCORES_PER_TIER,
  unpackPrioritized,
} from './scores.ts';
export { loadScripts, SCRIPT_NAMES, scriptKeys, type ScriptName, type Scripts } from './scripts.ts';
export { addDelayed, addPrioritized, changePriority, enqueue, markHead, type ReadyJob } from './steps/add.ts';
export { completeJob, failJob, takeJob } from './steps/attempt.ts';
export { countDue, MAX_PROMOTED, promote, promoteAll, readDelayed, readDue, sweep } from './steps/promote.ts';
export { nextEverySlot, removeScheduler, scheduleNext, upsertScheduler, type Scheduler } from './steps/schedule.ts';
