import { ADDED_AT, DELAY, dueOf, toSeconds, WELCOME_DUE } from '#course/figures/wake-up/scenario.ts';
import { SECOND } from '#lib/time.ts';
import type { CardDefinition } from '../definition.ts';
import { job, jobs, value } from '../markup.ts';
import { membersOf, scoreOf } from '../read-keys.ts';

export const card: CardDefinition = {
  title: `Adding \`audit\`, ${ADDED_AT} s after the worker fell asleep`,
  file: 'addDelayedJob-6.lua',
  scripts: ['addDelayedJob'],
  echomq: 'EchoMQ.Scripts.add_delayed_job/4',
  setUp({ queue, pass }) {
    queue.add('welcome', {}, { jobId: 'welcome', delay: WELCOME_DUE * SECOND });
    pass(ADDED_AT * SECOND);
  },
  run: ({ queue }) => queue.add('audit', {}, { jobId: 'audit', delay: DELAY * SECOND }),
  tones: { 'nextTimestamp / 0x1000': 'due' },
  excerpts: [
    {
      function: 'getNextDelayedTimestamp',
      lines: [
        {
          at: '"ZRANGE"',
          note({ keys }) {
            const [head = '', ...others] = membersOf(keys, 'delayed');
            return `The head is now ${job(head)}, ahead of ${jobs(others)}.`;
          },
        },
        {
          at: 'return nextTimestamp',
          note: ({ keys, final }) =>
            `Its score ÷ 4096 is ${value('due', scoreOf(final, 'marker', '1'))}, so it is due at ${value('due', `${dueOf(scoreOf(keys, 'delayed', 'audit'))} s`)}.`,
        },
      ],
    },
    {
      function: 'addDelayMarkerIfNeeded',
      lines: [
        {
          at: '"ZADD"',
          note: ({ args, initial }) =>
            `The marker now says ${value('due', `${toSeconds(Number(args[0]))} s`)}, so the worker wakes then instead of at ${dueOf(scoreOf(initial, 'delayed', 'welcome'))} s.`,
        },
      ],
    },
  ],
  difference:
    'The worker in [EchoMQ 1.3.0](/measured-on/#echomq) doesn’t block on it, and [polls every 100 ms](#how-long-each-worker-waits) instead.',
};
