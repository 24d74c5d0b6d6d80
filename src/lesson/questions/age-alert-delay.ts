import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** How long an age alert takes to notice that an idle worker has died. */
export const ageAlertDelay: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const threshold = 10 * between(6, 12);
  const arrivals = [5 * between(1, 5), 5 * between(6, 9), 5 * between(10, 12)];
  return {
    kind: 'number',
    label: 'Seconds',
    prompt: `Your only worker crashes while the queue is empty. Jobs arrive ${arrivals[0]}, ${arrivals[1]} and ${arrivals[2]} seconds later. Your alert fires when the oldest job has waited ${threshold} seconds. How many seconds after the crash does it fire?`,
    given: some(3, JOB_IDS).map((id, index) => ['ZADD', 'arrivals', arrivals[index]!, id]),
    answer(send) {
      const [, first] = elements(send('ZRANGE', 'arrivals', 0, 0, 'WITHSCORES'));
      return [String(Number(first) + threshold)];
    },
    why: 'The age only starts to grow when the first job arrives, so add that job’s arrival time to the threshold.',
  };
};
