import { SCORES_PER_MS, millisecondBand } from '#emq/scores.ts';
import { OPENS } from '#figures/shared/data/jobs.ts';
import { hex } from '#emq/bits.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { TASK_IDS } from './delayed-jobs.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';

/** A job with its score, as an option says them. */
const inHex = (id: string, score: number): string => `${id}: ${hex(BigInt(score))}`;

/** The job that is due in the same millisecond as another. */
export const fireTimeBack: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const { min } = millisecondBand(OPENS + between(0, 600_000));
  const [mine, ...others] = some(4, TASK_IDS) as [string, ...string[]];
  const own = between(1, 9);
  // One in the same millisecond, one in the next with the same discriminator, one so near that only a digit tells them apart.
  const scores = [min + between(0x100, 0xfff), min + SCORES_PER_MS + own, min - between(1, 9)];
  const jobs = shuffled(others.map((id, index) => ({ id, score: scores[index]! })));
  return {
    kind: 'pick',
    prompt: `In BullMQ’s delayed set, \`${mine}\` has the score \`${hex(BigInt(min + own))}\` in hex. Which job is due in the same millisecond?`,
    given: [{ id: mine, score: min + own }, ...jobs].map(({ id, score }) => ['ZADD', 'delayed', score, id]),
    options: jobs.map(({ id, score }) => inHex(id, score)),
    answer(send) {
      const band = elements(send('ZRANGEBYSCORE', 'delayed', min, min + SCORES_PER_MS - 1));
      return jobs.filter(({ id }) => band.includes(id)).map(({ id, score }) => inHex(id, score));
    },
    why: 'The last three hex digits are the slot. The other digits are the due time, so they must match.',
  };
};
