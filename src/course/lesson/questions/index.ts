import type { QuestionMaker } from '../quiz/question.ts';
import { addedWhileAsleep } from './added-while-asleep.ts';
import { ageingOrder } from './ageing-order.ts';
import { ageOfHead } from './age-of-head.ts';
import { arrivalAfterSweep } from './arrival-after-sweep.ts';
import { counterOnOff } from './counter-on-off.ts';
import { delayedOrder } from './delayed-order.ts';
import { earlierFirst } from './earlier-first.ts';
import { expiredLeases } from './expired-leases.ts';
import { firstRuns } from './first-runs.ts';
import { jitterRange } from './jitter-range.ts';
import { keptByAge } from './kept-by-age.ts';
import { missedByBound } from './missed-by-bound.ts';
import { nextActive } from './next-active.ts';
import { nextAfterBoot } from './next-after-boot.ts';
import { nextIntervalSlot } from './next-interval-slot.ts';
import { nextWake } from './next-wake.ts';
import { packedScore } from './packed-score.ts';
import { popAfterUpdate } from './pop-after-update.ts';
import { priorityToLead } from './priority-to-lead.ts';
import { promotedWhere } from './promoted-where.ts';
import { rangeAround } from './range-around.ts';
import { ranksChanged } from './ranks-changed.ts';
import { REASONING } from './reasoning/index.ts';
import { retryDelay } from './retry-delay.ts';
import { retryDue } from './retry-due.ts';
import { retryOrder } from './retry-order.ts';
import { runsAfterFailover } from './runs-after-failover.ts';
import { runsBeforeStallLimit } from './runs-before-stall-limit.ts';
import { sameSecond } from './same-second.ts';
import { sundayOrder } from './sunday-order.ts';
import { zaddReply } from './zadd-reply.ts';
import { zremOnes } from './zrem-ones.ts';

/** Every question, by the name that lessons and saved progress use. */
export const QUESTIONS = {
  ...REASONING,
  'added-while-asleep': addedWhileAsleep,
  'ageing-order': ageingOrder,
  'age-of-head': ageOfHead,
  'arrival-after-sweep': arrivalAfterSweep,
  'counter-on-off': counterOnOff,
  'delayed-order': delayedOrder,
  'earlier-first': earlierFirst,
  'expired-leases': expiredLeases,
  'first-runs': firstRuns,
  'jitter-range': jitterRange,
  'kept-by-age': keptByAge,
  'missed-by-bound': missedByBound,
  'next-active': nextActive,
  'next-after-boot': nextAfterBoot,
  'next-interval-slot': nextIntervalSlot,
  'next-wake': nextWake,
  'packed-score': packedScore,
  'pop-after-update': popAfterUpdate,
  'priority-to-lead': priorityToLead,
  'promoted-where': promotedWhere,
  'range-around': rangeAround,
  'ranks-changed': ranksChanged,
  'retry-delay': retryDelay,
  'retry-due': retryDue,
  'retry-order': retryOrder,
  'runs-after-failover': runsAfterFailover,
  'runs-before-stall-limit': runsBeforeStallLimit,
  'same-second': sameSecond,
  'sunday-order': sundayOrder,
  'zadd-reply': zaddReply,
  'zrem-ones': zremOnes,
} as const satisfies Record<string, QuestionMaker>;

export type QuestionName = keyof typeof QUESTIONS;
