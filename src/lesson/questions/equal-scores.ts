import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';

/** The order of members whose scores are equal. */
export const equalScores: QuestionMaker = (seed) => {
  const { some, shuffled } = randomOf(seed);
  const members = shuffled([
    ...some(1, ['10', '100', '12', '19']),
    ...some(1, ['2', '25', '5', '9']),
    ...some(1, ['M', 'Q', 'Z', 'Zoo']),
    ...some(1, ['a', 'apple', 'b', 'q']),
  ]);
  return {
    kind: 'order',
    prompt: 'Four members of a sorted set all have a score of 1. In what order does `ZRANGE ties 0 -1` return them?',
    given: members.map((member) => ['ZADD', 'ties', 1, member]),
    items: members,
    ends: ['first', 'last'],
    answer: (send) => elements(send('ZRANGE', 'ties', 0, -1)),
    why: 'Redis compares tied members byte by byte: digits come first, then capitals, then lower-case letters. Numbers are compared as text, so `10` sorts before `9`.',
  };
};
