import { LONG_JOB, STUCK_SECOND } from '#course/figures/sweep-routes/scenario.ts';
import { formatTime, SECOND } from '#lib/time.ts';
import type { CardDefinition } from '../definition.ts';
import { job, jobs, value } from '../markup.ts';
import { addPromotionJobs } from '../promotion-queue.ts';
import { membersOf } from '../read-keys.ts';

export const card: CardDefinition = {
  title: 'How finishing one job promotes four others',
  file: 'moveToFinished-14.lua',
  scripts: ['moveToFinished', 'moveToActive', 'addStandardJob', 'addPrioritizedJob', 'addDelayedJob'],
  echomq: 'EchoMQ.Scripts.move_to_finished/7',
  setUp(setup) {
    setup.queue.add(LONG_JOB, {}, { jobId: LONG_JOB });
    setup.queue.moveToActive('token');
    addPromotionJobs(setup);
    setup.pass(STUCK_SECOND * SECOND);
  },
  run: ({ queue }) => queue.complete(LONG_JOB, 'token', { fetchNext: true }),
  tones: { timestamp: 'due' },
  excerpts: [
    {
      lines: [
        {
          at: 'rcall("ZADD", targetSet',
          note: ({ args: [time, id] }) =>
            `The ${job(id!, 'finished')} goes to \`completed\` at ${value('due', formatTime(Number(time)))}.`,
        },
      ],
    },
    {
      function: 'fetchNextJob',
      lines: [
        {
          at: 'promoteDelayedJobs(',
          note({ keys, final }) {
            const promotedTo = (part: 'wait' | 'prioritized'): string =>
              jobs(
                membersOf(final, part).filter((id) => membersOf(keys, 'delayed').includes(id)),
                'ready',
              );
            return `${promotedTo('wait')} join \`wait\`, while ${promotedTo('prioritized')} join \`prioritized\`.`;
          },
        },
        {
          at: '"RPOPLPUSH"',
          note: ({ reply }) => `The worker gets ${job(String(reply), 'ready')}, which was in \`wait\` before them.`,
        },
      ],
    },
  ],
};
