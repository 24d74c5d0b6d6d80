import { jobKey, MAIL } from '#emq/keys.ts';
import { upsertScheduler } from '#emq/steps/schedule.ts';
import { FIRST, HOUR, hourAndMinute, MINUTE } from '#figures/shared/data/hours.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** How many jobs a schedule has after some servers have declared it again. */
export const jobsAfterBoots: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const [id] = some(1, JOB_IDS) as [string];
  const slot = FIRST + between(0, 8) * HOUR;
  const now = slot + between(1, 50) * MINUTE;
  const boots = between(1, 2);
  const isPaused = seed % 2 === 0;
  const job = `repeat:${id}:${slot}`;
  return {
    kind: 'number',
    prompt: `\`${id}\` runs every hour. Its ${hourAndMinute(slot)} job is in \`wait\`, ${isPaused ? 'and the queue is paused' : 'because all workers are busy'}. At ${hourAndMinute(now)}, ${boots === 1 ? 'a server upserts' : 'two servers upsert'} the same schedule using BullMQ 6.7.0. How many \`${id}\` jobs are pending now?`,
    given: [
      ...(isPaused ? [['HSET', MAIL.meta, 'paused', 1]] : []),
      ['ZADD', MAIL.repeat, slot, id],
      ['HSET', `${MAIL.repeat}:${id}`, 'every', HOUR, 'offset', 0],
      ['HSET', jobKey(MAIL, job), 'priority', 0],
      ['LPUSH', MAIL.wait, job],
    ],
    label: 'Jobs',
    answer(send) {
      for (let boot = 0; boot < boots; boot += 1) upsertScheduler(send, MAIL, { id, tier: 0, every: HOUR }, now);
      return [String(Number(send('LLEN', MAIL.wait)) + Number(send('ZCARD', MAIL.delayed)))];
    },
    why: isPaused
      ? 'An upsert normally replaces the pending job. In a paused queue, BullMQ 6.7.0 looks in the wrong list and misses the waiting job, so you end up with two.'
      : 'The queue isn’t paused, so an upsert finds the waiting job and replaces it, which leaves one.',
  };
};
