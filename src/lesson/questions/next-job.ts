import { jobKey, MAIL } from '#emq/keys.ts';
import { scheduleNext } from '#emq/steps/schedule.ts';
import { FIRST, HOUR, hourAndMinute, slotOf } from '#figures/shared/data/hours.ts';
import type { QuestionMaker, Words } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

const NONE = 'none';
const jobFor = (slot: number): string => `the ${hourAndMinute(slot)} job`;

/** Which job of a schedule is delayed when a worker has taken one. */
export const nextJob: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [id] = some(1, JOB_IDS) as [string];
  const slot = FIRST + between(0, 8) * HOUR;
  const job = `repeat:${id}:${slot}`;
  const isRemoved = seed % 3 === 0;
  const schedule: Words[] = [
    ['ZADD', MAIL.repeat, slot, id],
    ['HSET', `${MAIL.repeat}:${id}`, 'every', HOUR, 'offset', 0],
  ];
  const story = isRemoved
    ? `\`${id}\` had an hourly schedule, which was removed while the ${hourAndMinute(slot)} job was waiting. A worker has now taken that job`
    : `\`${id}\` runs every hour. A worker has taken the ${hourAndMinute(slot)} job`;
  return {
    kind: 'pick',
    prompt: `${story} and is about to call your handler. Which \`${id}\` job is in \`${MAIL.delayed}\`?`,
    given: [...(isRemoved ? [] : schedule), ['HSET', jobKey(MAIL, job), 'priority', 0], ['LPUSH', MAIL.active, job]],
    options: shuffled([NONE, ...[slot, slot + HOUR, slot + 2 * HOUR].map(jobFor)]),
    answer(send) {
      scheduleNext(send, MAIL, { id: job, tier: 0 }, slot);
      const [next] = elements(send('ZRANGE', MAIL.delayed, 0, -1));
      return [next === undefined ? NONE : jobFor(slotOf(next))];
    },
    why: 'A worker creates the next job before it runs the current one, unless the schedule has been removed from `repeat`.',
  };
};
