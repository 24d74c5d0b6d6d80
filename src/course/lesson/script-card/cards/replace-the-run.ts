import { FIRST, slotOf } from '#course/figures/shared/data/hours.ts';
import { FIRST_BOOT } from '#course/figures/shared/scenarios/declare-digest.ts';
import { formatTime, MINUTE } from '#lib/time.ts';
import type { CardDefinition } from '../definition.ts';
import { job, runTime } from '../markup.ts';
import { membersOf } from '../read-keys.ts';

const SCHEDULE = { pattern: '0 * * * *' };

export const card: CardDefinition = {
  title: 'How an unconditional upsert loses a run of `digest`',
  file: 'addJobScheduler-11.lua',
  scripts: ['addJobScheduler'],
  setUp({ queue, pass }) {
    // The clock starts at the first slot, but the schedule was declared before that.
    pass(FIRST_BOOT - FIRST);
    queue.upsertJobScheduler('digest', SCHEDULE);
    pass(FIRST + 3 * MINUTE - FIRST_BOOT);
  },
  run: ({ queue }) => queue.upsertJobScheduler('digest', SCHEDULE),
  tones: { prevMillis: 'due', nextMillis: 'due' },
  excerpts: [
    {
      lines: [
        {
          at: 'local prevMillis',
          note: ({ reply, local }) =>
            `It is ${formatTime(Number(local('now')), 'minute')}, and the pending run was due at ${runTime(String(reply))}.`,
        },
        {
          at: 'removedPrevJob = removeJobFromScheduler(',
          isAbridged: true,
          note: ({ local }) =>
            `The ${runTime(local('prevMillis'))} ${job('digest', 'lost')} is deleted before it has run.`,
        },
        {
          at: 'if every and not updatedEvery',
          note: ({ local }) => `For a pattern, \`every\` is \`${local('every')}\`, so the script skips the next line.`,
        },
        { at: 'nextMillis = prevMillis' },
        {
          at: 'addJobFromScheduler(',
          isAbridged: true,
          note: ({ final }) =>
            `The new ${job('digest')} is due at ${runTime(slotOf(membersOf(final, 'delayed')[0]!))}.`,
        },
      ],
    },
  ],
};
