import type { QuestionMaker } from '../quiz/question.ts';
import { elements } from './elements.ts';
import { PRIORITY_JOB_IDS } from './priority-job-ids.ts';
import { randomOf } from './random.ts';
import { smallScore } from './small-score.ts';

const TIE_BREAKERS = [
  {
    scoring: 'an arrival number from `INCR` as its tie-breaker',
    valueFor: (arrival: number) => arrival,
    why: 'A counter gives every job a different number, even within one millisecond, so the first job you added has the lowest score.',
  },
  {
    scoring: 'the time in milliseconds as its tie-breaker',
    valueFor: (arrival: number) => (arrival < 3 ? 10 : 11),
    why: 'The first two jobs get the same timestamp, so Redis sorts those two by name. The third has a higher score, so its name doesn’t matter.',
  },
  {
    scoring: 'no tie-breaker',
    valueFor: () => 0,
    why: 'All three scores are equal, so Redis sorts the jobs by name, no matter which was added first.',
  },
] as const;

/** Which of three jobs in one tier is popped first. Each kind of tie-breaker picks a different one. */
export const counterOnOff: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const { scoring, valueFor, why } = TIE_BREAKERS[seed % TIE_BREAKERS.length]!;
  const priority = between(1, 5);
  const arrived = some(3, PRIORITY_JOB_IDS).toSorted().toReversed();
  return {
    kind: 'pick',
    prompt: `You add \`${arrived[0]}\` and then \`${arrived[1]}\` within the same millisecond, and \`${arrived[2]}\` a millisecond later. All three have priority ${priority}, and the score has ${scoring}. Which job does \`ZPOPMIN\` return?`,
    given: arrived.map((id, index) => ['ZADD', 'jobs', smallScore(priority, valueFor(index + 1)), id]),
    hidesGiven: true,
    options: arrived,
    answer: (send) => elements(send('ZPOPMIN', 'jobs')).slice(0, 1),
    why,
  };
};
