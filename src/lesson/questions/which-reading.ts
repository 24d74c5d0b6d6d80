import { SCORES_PER_MS, prioritizedScore } from '#emq/scores.ts';
import { OPENS } from '#figures/shared/data/jobs.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf, type Random } from './random.ts';

/** What a score may say, with such a score; the smallest numbers first. */
const READINGS: readonly { readonly says: string; readonly score: (random: Random) => number }[] = [
  { says: 'points', score: ({ between }) => between(10, 900) },
  { says: 'priority and arrival number', score: ({ between }) => prioritizedScore(between(1, 9), between(1, 900)) },
  { says: 'next run time in milliseconds', score: ({ between }) => OPENS + 1000 * between(1, 900) },
  {
    says: 'due time in milliseconds × 4096',
    score: ({ between }) => (OPENS + 1000 * between(1, 900)) * SCORES_PER_MS,
  },
];
/** Where the scores of each reading begin, and those of the last end. */
const BOUNDS = [0, 1e9, 1e12, 1e15, 2 ** 53];

/** What the size of a score says about its meaning. */
export const whichReading: QuestionMaker = (seed) => {
  const random = randomOf(seed);
  const asked = random.between(0, READINGS.length - 1);
  const keys = ['a', 'b', 'c', 'd'];
  const scores = random.shuffled(READINGS.map(({ score }) => score(random)));
  const [id] = random.some(1, TASK_IDS) as [string];
  return {
    kind: 'pick',
    prompt: `These sorted sets are a leaderboard and BullMQ’s \`delayed\`, \`repeat\` and \`prioritized\` sets, in random order. Which one is scored by ${READINGS[asked]!.says}?`,
    given: keys.map((key, index) => ['ZADD', key, scores[index]!, id]),
    options: keys,
    answer: (send) => keys.filter((key) => send('ZCOUNT', key, BOUNDS[asked]!, `(${BOUNDS[asked + 1]}`) === 1),
    why: 'Leaderboard scores are small, while priority scores run into the billions. A Unix time in milliseconds has 13 digits, or 16 once it is multiplied by 4096.',
  };
};
