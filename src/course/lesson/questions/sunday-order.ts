import { DAY, HOUR } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import { CHANGES, berlinHour } from '#course/figures/cron-or-interval/berlin.ts';
import { list } from '#lib/words.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** Between two runs of a morning: no time that is an hour earlier or later meets another. */
const BETWEEN = (2 / 3) * HOUR;

/** In which order schedulers run on the Sunday on which the clocks change, when one of them counts milliseconds. */
export const sundayOrder: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const change = between(0, 1) === 0 ? 'march' : 'october';
  const first = CHANGES[change] - between(14, 18) * HOUR;
  const jobs = some(3, JOB_IDS).map((id, nth) => ({ id, ran: first + nth * BETWEEN }));
  // In March the interval is late, in October early: the first or the last would stay where it is.
  const interval = jobs[change === 'march' ? between(0, 1) : between(1, 2)]!;
  const days = change === 'march' ? 23 * HOUR : 25 * HOUR;
  return {
    kind: 'order',
    prompt: `On Saturday, ${list(jobs.map(({ id, ran }) => `\`${id}\` ran at ${berlinHour(ran)}`))}. \`${interval.id}\` runs on a 24-hour interval, and the others use daily cron patterns in local time. Overnight, the clocks go ${change === 'march' ? 'forward' : 'back'} an hour. In what order do they run on Sunday?`,
    given: jobs.map(({ id, ran }) => ['ZADD', MAIL.repeat, ran, id]),
    hidesGiven: true,
    items: shuffled(jobs.map(({ id }) => id)),
    ends: ['first', 'last'],
    answer(send) {
      for (const { id, ran } of jobs) send('ZADD', MAIL.repeat, ran + (id === interval.id ? DAY : days), id);
      return elements(send('ZRANGE', MAIL.repeat, 0, -1));
    },
    why: `The clock change makes the day ${days / HOUR} hours long. The cron jobs keep their local times, but the interval still adds 24 hours, so that job runs an hour ${change === 'march' ? 'later' : 'earlier'} than it did on Saturday.`,
  };
};
