import { delayedScore, millisecondBand, SCORES_PER_MS } from '#engine/queue/index.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';

/** Which due job a sweep leaves behind whose bound is the first score of the millisecond, not the last. */
export const missedByBound: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const now = between(10, 99);
  const { min, max } = millisecondBand(now);
  const ids = some(4, TASK_IDS);
  const scores = [
    delayedScore(now - between(1, 9), undefined),
    min,
    delayedScore(now, min),
    delayedScore(now + between(1, 9), undefined),
  ];
  return {
    kind: 'pick',
    prompt: `Each score is a due time in milliseconds × 4096, plus a tie-breaker. At ${now} ms, a faulty sweep reads scores up to ${now} × 4096 = ${min}. Which due job does it miss?`,
    given: ids.map((id, index) => ['ZADD', 'delayed', scores[index]!, id]),
    options: shuffled(ids),
    answer(send) {
      send('ZRANGEBYSCORE', 'delayed', 0, min);
      return elements(send('ZRANGEBYSCORE', 'delayed', `(${min}`, max));
    },
    why: `\`${ids[2]}\` is due in this millisecond, but its tie-breaker puts it just above the bound. The correct bound is the millisecond’s last score, \`(now + 1) × ${SCORES_PER_MS} − 1\`.`,
  };
};
