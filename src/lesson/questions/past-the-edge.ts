import { MAX_PRIORITY } from '#emq/scores.ts';
import { code, list } from '#ui/words.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { PRIORITY_JOB_IDS } from './priority-job-ids.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';
import { addFields, PACKED } from './tiers-and-arrivals.ts';

/** The order of four jobs of one tier, on either side of the last tier whose scores a double holds exactly. */
export const pastTheEdge: QuestionMaker = (seed) => {
  const { some } = randomOf(seed);
  const isPast = seed % 2 === 1;
  const tier = isPast ? MAX_PRIORITY + 1 : MAX_PRIORITY;
  // In the reverse order of their bytes, so that a tie shows.
  const ids = some(4, PRIORITY_JOB_IDS).toSorted().toReversed();
  return {
    kind: 'order',
    prompt: `You add ${list(ids.map((id) => code(id)))} with priority ${tier} and arrival numbers 2, 3, 4 and 5. Each score is priority × 2³² + arrival number. In what order do the jobs run?`,
    given: [
      ...addFields(ids.map((id, index) => ({ id, tier, arrival: index + 2 }))),
      ['ZUNIONSTORE', 'prioritized', ...PACKED],
    ],
    items: seed % 4 < 2 ? ids : ids.toReversed(),
    ends: ['first', 'last'],
    answer: (send) => elements(send('ZRANGE', 'prioritized', 0, -1)),
    why: isPast
      ? 'These scores are above 2⁵³, where a double can’t hold odd numbers. Arrivals 3, 4 and 5 round to the same score, so Redis sorts those three jobs by name.'
      : 'These scores are just below 2⁵³, so they are exact and the jobs run in arrival order.',
  };
};
