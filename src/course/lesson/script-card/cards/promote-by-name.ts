import { fireTime } from '#engine/queue/index.ts';
import { formatTime } from '#lib/time.ts';
import type { CardDefinition } from '../definition.ts';
import { job, jobs, value } from '../markup.ts';
import { addPromotionJobs } from '../promotion-queue.ts';
import { membersOf, scoreOf } from '../read-keys.ts';

const PROMOTED = 'alert';

export const card: CardDefinition = {
  title: `What “Run now” does to \`${PROMOTED}\``,
  file: 'promote-9.lua',
  scripts: ['promote', 'addStandardJob', 'addPrioritizedJob', 'addDelayedJob'],
  echomq: 'EchoMQ.Scripts.promote/3',
  setUp: addPromotionJobs,
  run: ({ queue }) => queue.promote(PROMOTED),
  tones: { priority: 'priority' },
  excerpts: [
    {
      lines: [
        {
          at: '"ZREM"',
          note: ({ args: [id = ''], initial, reply }) =>
            `${job(id)} leaves \`delayed\`, although it isn’t due until ${value('due', formatTime(fireTime(scoreOf(initial, 'delayed', id))))}. The reply is ${String(reply)}.`,
        },
        {
          at: '"HGET"',
          note: ({ reply }) => `Its priority is ${value('priority', String(reply))}, so it doesn’t go to \`wait\`.`,
        },
        { at: 'priority == 0' },
        { at: 'addJobInTargetList(' },
        { at: '    else' },
        {
          at: 'addJobWithPriority(',
          note: ({ final }) =>
            `\`prioritized\` now holds ${jobs(membersOf(final, 'prioritized'))}, but ${jobs(membersOf(final, 'wait'), 'ready')} is in \`wait\` and runs first.`,
        },
      ],
    },
  ],
  difference:
    'Avoid `promote/3` in [EchoMQ 1.3.0](/measured-on/#echomq), where it [can lose the job](#how-echomq-differs).',
};
