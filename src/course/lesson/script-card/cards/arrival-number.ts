import { INITIAL_JOBS, PRIORITY } from '#course/figures/counter-toggle/scenario.ts';
import type { CardDefinition } from '../definition.ts';
import { job, jobs, value } from '../markup.ts';
import { membersOf, scoreOf } from '../read-keys.ts';

const LAST = INITIAL_JOBS.at(-1)!;

export const card: CardDefinition = {
  title: `How \`${LAST}\`, the third job, gets its score`,
  file: 'addPrioritizedJob-9.lua',
  scripts: ['addPrioritizedJob'],
  echomq: 'EchoMQ.Scripts.add_prioritized_job/4',
  setUp({ queue }) {
    for (const jobId of INITIAL_JOBS.slice(0, -1)) queue.add(jobId, {}, { jobId, priority: PRIORITY });
  },
  run: ({ queue }) => queue.add(LAST, {}, { jobId: LAST, priority: PRIORITY }),
  tones: { priority: 'priority', prioCounter: 'arrival' },
  excerpts: [
    {
      function: 'getPriorityScore',
      lines: [
        {
          at: '"INCR"',
          note: ({ key, reply }) =>
            `\`INCR ${key}\` gives ${job(LAST)} arrival number ${value('arrival', String(reply))}.`,
        },
        {
          at: 'return priority',
          note: ({ local, final }) =>
            `Its score is ${value('priority', local('priority'))} × 2³² + ${value('arrival', local('prioCounter'))} = ${value('score', scoreOf(final, 'prioritized', LAST))}.`,
        },
      ],
    },
    {
      function: 'addJobWithPriority',
      lines: [
        {
          at: '"ZADD"',
          note: ({ keys }) => `The set now holds ${jobs(membersOf(keys, 'prioritized'))}, in that order.`,
        },
      ],
    },
  ],
  difference:
    'In [EchoMQ 1.3.0](/measured-on/#echomq), a bug [drops the priority of jobs added from Elixir](/r4-03/packing-two-keys/#negative-fractional-and-ignored-priorities).',
};
