import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';

const MULTIPLIERS = [100, 1000, 10_000, 100_000];
const LAST = 'last at priority 1';

/** The multiplier that keeps two tiers apart. */
export const packedScore: QuestionMaker = (seed) => {
  const { between } = randomOf(seed);
  const size = 10 ** between(1, 4);
  const highest = 2 * between(size / 2, 4 * size) + 2 * (seed % 2) - 1;
  return {
    kind: 'pick',
    prompt: `A queue scores jobs as priority × M + arrival number, and its arrival numbers go up to ${highest}. Which of these is the smallest M that keeps every priority 1 job ahead of priority 2?`,
    given: [],
    options: MULTIPLIERS.map(String),
    feedback: Object.fromEntries(
      MULTIPLIERS.filter((multiplier) => multiplier < highest).map((multiplier) => [
        multiplier,
        `The last priority 1 job would score ${multiplier + highest}, but priority 2 would start at ${2 * multiplier}.`,
      ]),
    ),
    answer(send) {
      const isWideEnough = (multiplier: number): boolean => {
        const key = `packed-${multiplier}`;
        send('ZADD', key, multiplier + highest, LAST, 2 * multiplier + 1, 'first at priority 2');
        return elements(send('ZRANGE', key, 0, 0))[0] === LAST;
      };
      return [String(MULTIPLIERS.find(isWideEnough))];
    },
    why: `M must be larger than the highest arrival number, ${highest}. Otherwise, a late priority 1 job overflows into the scores for priority 2.`,
  };
};
