/** Scenarios that outlast a queue's own limits: a TTL on state that it still needs, or a cap on attempts. */
import { HOUR } from '#lib/time.ts';
import { code, ordinal } from '#lib/words.ts';
import { Failure } from '../failure.ts';
import type { OrderRule } from './ledger.ts';
import { WORKER_A, type NewJob, type QueueDriver, type Scenario } from './queue-driver.ts';
import { CRASHES, IDLE_DAYS } from './rules.ts';

interface IdleGap {
  readonly rules: readonly OrderRule[];
  /** The jobs that are added before the gap. */
  readonly before: readonly NewJob[];
  readonly after: readonly NewJob[];
}

/**
 * Returns two scenarios in which jobs wait through a long idle gap and then compete with new ones. Any of the reader's
 * functions may set or clear a TTL, so a worker uses the queue before the gap in only one of them.
 */
export function acrossIdleGap(subject: string, { rules, before, after }: IdleGap): Record<string, Scenario> {
  async function resume(queue: QueueDriver): Promise<void> {
    queue.ledger.rules = rules;
    await queue.idle();
    await queue.addAll(after);
    await queue.waitUntilAllDue();
    await queue.drain();
  }
  const title = `${subject} added before and after ${IDLE_DAYS} idle days`;
  return {
    async [title](queue) {
      await queue.addAll(before);
      await resume(queue);
    },
    async [`${title}, in a queue that a worker has used`](queue) {
      await queue.add('welcome', { delay: 0 });
      await queue.drain();
      await queue.add('renewal', { delay: HOUR });
      await queue.take();
      await queue.addAll([['alert', { delay: 0 }], ...before]);
      await queue.wait(2000);
      await queue.expectJob();
      queue.ledger.excuseFinished();
      await resume(queue);
    },
  };
}

/* oxlint-disable no-await-in-loop -- each crash follows the previous recovery */

/** Crashes every worker that takes the queue's only job, and leaves that job waiting after the last crash. */
export async function crashRepeatedly(queue: QueueDriver, id: string): Promise<void> {
  queue.trial.isHurried = true;
  for (let crashes = 0; crashes < CRASHES; crashes += 1) {
    try {
      await queue.expectJob([WORKER_A], { keeps: true });
    } catch (error) {
      if (crashes === 0 || !(error instanceof Failure) || error.details.deadline === undefined) throw error;
      throw new Failure(`${code(id)} did not come back after the ${ordinal(crashes)} crash.`, error.details);
    }
    await queue.crashAndExpire();
  }
}
