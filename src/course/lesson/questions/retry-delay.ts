import { backoffDelay, failJob, fireTime, MAIL } from '#engine/queue/index.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { randomOf } from './random.ts';
import { FAILS_AT, makeActive, times } from './failing-job.ts';
import { JOB_IDS } from './jobs.ts';

/** How long a job waits for its next attempt. */
export const retryDelay: QuestionMaker = (seed) => {
  const { between } = randomOf(seed);
  const id = JOB_IDS[seed % JOB_IDS.length]!;
  const type = between(0, 3) === 0 ? 'fixed' : 'exponential';
  const seconds = between(1, 5);
  const failures = between(1, 3);
  return {
    kind: 'number',
    prompt: `\`${id}\` uses \`backoff: { type: '${type}', delay: ${1000 * seconds} }\` and has already failed ${times(failures)}. It now fails again. How many seconds does BullMQ wait before retrying it?`,
    given: makeActive(id, failures),
    hidesGiven: true,
    label: 'Seconds',
    answer(send) {
      failJob(send, MAIL, { id, tier: 0 }, FAILS_AT, (attempt) =>
        // There is no jitter, so nothing is left to chance.
        backoffDelay({ type, delay: 1000 * seconds }, attempt, { random: () => 0 }),
      );
      return [String((fireTime(Number(send('ZSCORE', MAIL.delayed, id))) - FAILS_AT) / 1000)];
    },
    why: 'The first retry waits `delay` milliseconds. A fixed backoff uses that value every time, while an exponential backoff doubles it after each further failure.',
  };
};
