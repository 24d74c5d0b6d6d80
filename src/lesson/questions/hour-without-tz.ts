import { MAIL } from '#emq/keys.ts';
import { berlinHour } from '#figures/cron-or-interval/berlin.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

const MONTHS = { January: 0, February: 1, May: 4, June: 5, July: 6, August: 7, November: 10, December: 11 } as const;

/** When Berlin sees the run of a pattern that has no time zone, from a server on UTC. */
export const hourWithoutTz: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const [id] = some(1, JOB_IDS);
  const [month] = some(1, Object.keys(MONTHS) as (keyof typeof MONTHS)[]);
  const hour = between(5, 20);
  const slot = Date.UTC(2026, MONTHS[month!], between(1, 28), hour);
  return {
    kind: 'pick',
    prompt: `\`${id}\` has the cron pattern \`0 ${hour} * * *\` and no \`tz\`. All the servers use UTC. Berlin is on UTC+1 in winter and UTC+2 in summer. What time is it in Berlin when the job runs in ${month}?`,
    given: [['ZADD', MAIL.repeat, slot, id!]],
    options: [-1, 0, 1, 2].map((later) => `${String(hour + later).padStart(2, '0')}:00`),
    answer: (send) => [berlinHour(Number(send('ZSCORE', MAIL.repeat, id!)))],
    why: 'Without `tz`, the pattern is evaluated in the worker’s time zone, which is UTC. Berlin is one hour ahead of UTC in winter and two hours ahead in summer.',
  };
};
