import type { QuestionMaker } from '../quiz/question.ts';
import { addedWhileAsleep } from './added-while-asleep.ts';
import { ageingOrder } from './ageing-order.ts';
import { ageAlertDelay } from './age-alert-delay.ts';
import { ageOfHead } from './age-of-head.ts';
import { arrivalAfterSweep } from './arrival-after-sweep.ts';
import { boardAfterScore } from './board-after-score.ts';
import { bucketOrder } from './bucket-order.ts';
import { counterAfterEmpty } from './counter-after-empty.ts';
import { counterOnOff } from './counter-on-off.ts';
import { delayedOrder } from './delayed-order.ts';
import { dueAfterReconnect } from './due-after-reconnect.ts';
import { earlierFirst } from './earlier-first.ts';
import { equalScores } from './equal-scores.ts';
import { expiredLeases } from './expired-leases.ts';
import { fireTimeBack } from './fire-time-back.ts';
import { firstRuns } from './first-runs.ts';
import { hourWithoutTz } from './hour-without-tz.ts';
import { jitterRange } from './jitter-range.ts';
import { jobState } from './job-state.ts';
import { jobsAfterBoots } from './jobs-after-boots.ts';
import { keptByAge } from './kept-by-age.ts';
import { keptPoints } from './kept-points.ts';
import { ladderOrder } from './ladder-order.ts';
import { leftoverCapacity } from './leftover-capacity.ts';
import { markerTime } from './marker-time.ts';
import { missedByBound } from './missed-by-bound.ts';
import { nextActive } from './next-active.ts';
import { nextAfterBoot } from './next-after-boot.ts';
import { nextAfterSweep } from './next-after-sweep.ts';
import { nextIntervalSlot } from './next-interval-slot.ts';
import { nextJob } from './next-job.ts';
import { nextWake } from './next-wake.ts';
import { oddBackoff } from './odd-backoff.ts';
import { orderAfterPromote } from './order-after-promote.ts';
import { packedScore } from './packed-score.ts';
import { pastTheEdge } from './past-the-edge.ts';
import { playersShown } from './players-shown.ts';
import { popAfterUpdate } from './pop-after-update.ts';
import { popSequence } from './pop-sequence.ts';
import { priorityToLead } from './priority-to-lead.ts';
import { promotedWhere } from './promoted-where.ts';
import { rangeAround } from './range-around.ts';
import { ranksChanged } from './ranks-changed.ts';
import { REASONING } from './reasoning/index.ts';
import { recoveredJob } from './recovered-job.ts';
import { retryAmongDelayed } from './retry-among-delayed.ts';
import { retryDelay } from './retry-delay.ts';
import { retryDue } from './retry-due.ts';
import { retryOrder } from './retry-order.ts';
import { retryTarget } from './retry-target.ts';
import { reusedJobIds } from './reused-job-ids.ts';
import { runsAfterEviction } from './runs-after-eviction.ts';
import { runsAfterFailover } from './runs-after-failover.ts';
import { runsBeforeStallLimit } from './runs-before-stall-limit.ts';
import { sameSecond } from './same-second.ts';
import { sharedPlace } from './shared-place.ts';
import { skippedSlots } from './skipped-slots.ts';
import { smallestScore } from './smallest-score.ts';
import { sundayOrder } from './sunday-order.ts';
import { unpackScore } from './unpack-score.ts';
import { whichReading } from './which-reading.ts';
import { widestSpread } from './widest-spread.ts';
import { zaddReply } from './zadd-reply.ts';
import { zremOnes } from './zrem-ones.ts';

/** Every question, by the name that lessons and saved progress use. */
export const QUESTIONS = {
  ...REASONING,
  'added-while-asleep': addedWhileAsleep,
  'ageing-order': ageingOrder,
  'age-alert-delay': ageAlertDelay,
  'age-of-head': ageOfHead,
  'arrival-after-sweep': arrivalAfterSweep,
  'board-after-score': boardAfterScore,
  'bucket-order': bucketOrder,
  'counter-after-empty': counterAfterEmpty,
  'counter-on-off': counterOnOff,
  'delayed-order': delayedOrder,
  'due-after-reconnect': dueAfterReconnect,
  'earlier-first': earlierFirst,
  'equal-scores': equalScores,
  'expired-leases': expiredLeases,
  'fire-time-back': fireTimeBack,
  'first-runs': firstRuns,
  'hour-without-tz': hourWithoutTz,
  'jitter-range': jitterRange,
  'job-state': jobState,
  'jobs-after-boots': jobsAfterBoots,
  'kept-by-age': keptByAge,
  'kept-points': keptPoints,
  'ladder-order': ladderOrder,
  'leftover-capacity': leftoverCapacity,
  'marker-time': markerTime,
  'missed-by-bound': missedByBound,
  'next-active': nextActive,
  'next-after-boot': nextAfterBoot,
  'next-after-sweep': nextAfterSweep,
  'next-interval-slot': nextIntervalSlot,
  'next-job': nextJob,
  'next-wake': nextWake,
  'odd-backoff': oddBackoff,
  'order-after-promote': orderAfterPromote,
  'packed-score': packedScore,
  'past-the-edge': pastTheEdge,
  'players-shown': playersShown,
  'pop-after-update': popAfterUpdate,
  'pop-sequence': popSequence,
  'priority-to-lead': priorityToLead,
  'promoted-where': promotedWhere,
  'range-around': rangeAround,
  'ranks-changed': ranksChanged,
  'recovered-job': recoveredJob,
  'retry-among-delayed': retryAmongDelayed,
  'retry-delay': retryDelay,
  'retry-due': retryDue,
  'retry-order': retryOrder,
  'retry-target': retryTarget,
  'reused-job-ids': reusedJobIds,
  'runs-after-eviction': runsAfterEviction,
  'runs-after-failover': runsAfterFailover,
  'runs-before-stall-limit': runsBeforeStallLimit,
  'same-second': sameSecond,
  'shared-place': sharedPlace,
  'skipped-slots': skippedSlots,
  'smallest-score': smallestScore,
  'sunday-order': sundayOrder,
  'unpack-score': unpackScore,
  'which-reading': whichReading,
  'widest-spread': widestSpread,
  'zadd-reply': zaddReply,
  'zrem-ones': zremOnes,
} as const satisfies Record<string, QuestionMaker>;

export type QuestionName = keyof typeof QUESTIONS;
