import { REPORT } from '#course/figures/next-run/scenario.ts';
import { slotOf } from '#course/figures/shared/data/hours.ts';
import type { CardDefinition } from '../definition.ts';
import { job, runTime } from '../markup.ts';
import { membersOf } from '../read-keys.ts';

const { id, every, startDate } = REPORT;

export const card: CardDefinition = {
  title: `How one \`${id}\` creates the next`,
  file: 'updateJobScheduler-12.lua',
  scripts: ['updateJobScheduler', 'addJobScheduler', 'moveToActive'],
  echomq: 'EchoMQ.Scripts.update_job_scheduler/7',
  setUp({ queue }) {
    queue.upsertJobScheduler(id, { every });
    queue.moveToActive('token');
  },
  run: ({ queue }) => queue.updateJobScheduler(`repeat:${id}:${startDate}`),
  tones: { prevMillis: 'due', nextMillis: 'due' },
  excerpts: [
    {
      lines: [
        {
          at: 'local prevMillis',
          note: ({ reply }) => `The worker has just taken the ${runTime(String(reply))} ${job(id, 'ready')}.`,
        },
        { at: 'if every then' },
        { at: '= getJobSchedulerEveryNextMillis(', isAbridged: true },
        { at: 'rcall("ZADD", repeatKey', note: ({ args }) => `The entry in \`repeat\` moves to ${runTime(args[0]!)}.` },
        {
          at: 'addJobFromScheduler(',
          isAbridged: true,
          note: ({ final }) => `The ${runTime(slotOf(membersOf(final, 'delayed')[0]!))} ${job(id)} joins \`delayed\`.`,
        },
      ],
    },
  ],
  difference:
    'In [EchoMQ 1.3.0](/measured-on/#echomq), the worker [ignores a cron pattern and runs the job every second](/r4-02/cron-or-interval/#echomq-runs-cron-jobs-every-second).',
};
