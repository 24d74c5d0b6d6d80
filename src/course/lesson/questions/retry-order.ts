import { failJob, MAIL, prioritizedScore } from '#engine/queue/index.ts';
import type { QuestionMaker, Words } from '../quiz/question.ts';
import { randomOf } from './random.ts';
import { elements } from './elements.ts';
import { FAILS_AT, makeActive } from './failing-job.ts';
import { JOB_IDS } from './jobs.ts';

/** In which order jobs are taken when one of them has failed and gone straight back. */
export const retryOrder: QuestionMaker = (seed) => {
  const { between, some, shuffled } = randomOf(seed);
  const [unlucky, ...others] = some(4, JOB_IDS);
  const tier = between(1, 2);
  const waiting = others.map((id) => ({ id, tier: between(1, 2) }));
  const listed = waiting.map((job) => `\`${job.id}\` (priority ${job.tier})`).join(', then ');
  return {
    kind: 'order',
    prompt: `\`${unlucky}\` (priority ${tier}) was added first and is running. Next came ${listed}. \`${unlucky}\` fails and is retried with no backoff. In what order do workers take the jobs now?`,
    given: [
      ['SET', MAIL.pc, others.length + 1],
      ...waiting.map((job, index): Words => ['ZADD', MAIL.prioritized, prioritizedScore(job.tier, index + 2), job.id]),
      ...makeActive(unlucky!, 0),
    ],
    hidesGiven: true,
    items: shuffled([unlucky!, ...others]),
    ends: ['first', 'last'],
    answer(send) {
      failJob(send, MAIL, { id: unlucky!, tier }, FAILS_AT, () => 0);
      return elements(send('ZRANGE', MAIL.prioritized, 0, -1));
    },
    why: 'A retry gets a new arrival number, so it goes behind the other jobs with the same priority. It still runs before any less urgent job.',
  };
};
