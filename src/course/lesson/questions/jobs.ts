import { delayedScore, jobKey, MAIL, prioritizedScore } from '#engine/queue/index.ts';
import type { Words } from '../quiz/question.ts';

/** Ids that a queue would accept: neither whole numbers nor with a colon in them. */
export const JOB_IDS = [
  'backup',
  'digest',
  'export',
  'invoice',
  'reminder',
  'report',
  'resize',
  'survey',
  'thumbnail',
  'welcome',
] as const;

interface DelayedJob {
  readonly id: string;
  /** 0 is none. */
  readonly priority: number;
  /** In Unix ms. */
  readonly due: number;
}

/** The commands that leave a job in the delayed set, alone in its millisecond, and its priority in its hash. */
export function delayJob({ id, priority, due }: DelayedJob): Words[] {
  return [
    ['HSET', jobKey(MAIL, id), 'priority', priority],
    ['ZADD', MAIL.delayed, delayedScore(due, undefined), id],
  ];
}

interface PrioritizedJob {
  readonly id: string;
  readonly tier: number;
  /** What the counter comes to when it is added. */
  readonly arrival: number;
}

/** The commands that add a prioritized job, as the queue's own step sends them. */
export function prioritizeJob({ id, tier, arrival }: PrioritizedJob): Words[] {
  return [
    ['INCR', MAIL.pc],
    ['ZADD', MAIL.prioritized, prioritizedScore(tier, arrival), id],
  ];
}
