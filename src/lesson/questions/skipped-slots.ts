import { MAIL } from '#emq/keys.ts';
import { nextEverySlot } from '#emq/steps/schedule.ts';
import { FIRST, MINUTE } from '#figures/shared/data/hours.ts';
import { clockTime } from '#ui/words.ts';
import type { QuestionMaker } from '../quiz/question.ts';
import { JOB_IDS } from './jobs.ts';
import { randomOf } from './random.ts';

/** How many runs there never are when no worker was there for a while. */
export const skippedSlots: QuestionMaker = (seed) => {
  const { between, some } = randomOf(seed);
  const [id] = some(1, JOB_IDS);
  const every = some(1, [5, 10, 15])[0]! * MINUTE;
  const missed = between(0, 4);
  // Not on a slot: there the next one is due at once.
  const back = FIRST + missed * every + between(1, every / MINUTE - 1) * MINUTE;
  return {
    kind: 'number',
    prompt: `\`${id}\` runs every ${every / MINUTE} minutes. Its next run is due at ${clockTime(FIRST)}, but the workers are down until ${clockTime(back)}. How many runs are skipped altogether?`,
    given: [['ZADD', MAIL.repeat, FIRST, id!]],
    label: 'Skipped runs',
    answer(send) {
      const last = Number(send('ZSCORE', MAIL.repeat, id!));
      const next = nextEverySlot(last, { every }, back).slot;
      send('ZADD', MAIL.repeat, next, id!);
      return [String((next - last) / every - 1)];
    },
    why: 'The pending job already exists, so it runs late. The worker then schedules the first run that is still in the future, skipping any in between.',
  };
};
