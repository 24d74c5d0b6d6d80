import { INITIAL_JOBS, STARVED } from '#course/figures/zpopmin/scenario.ts';
import { unpackPrioritized } from '#engine/queue/index.ts';
import type { CardDefinition } from '../definition.ts';
import { job, jobs, value } from '../markup.ts';
import { membersOf, scoreOf } from '../read-keys.ts';

export const card: CardDefinition = {
  title: `Why the worker doesn’t get \`${STARVED}\``,
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addPrioritizedJob'],
  echomq: 'EchoMQ.Scripts.move_to_active/4',
  setUp({ queue }) {
    for (const [jobId, priority] of Object.entries(INITIAL_JOBS)) queue.add(jobId, {}, { jobId, priority });
  },
  run: ({ queue }) => queue.moveToActive('token'),
  excerpts: [
    {
      lines: [
        {
          at: 'local jobId = rcall("RPOPLPUSH"',
          note: ({ reply }) =>
            `The script tries \`wait\` first, and gets ${reply === null ? 'nothing' : job(String(reply))}.`,
        },
      ],
    },
    {
      function: 'moveJobFromPrioritizedToActive',
      lines: [
        {
          at: '"ZPOPMIN"',
          note({ reply }) {
            const [id = '', score] = reply as string[];
            const { tier, arrival } = unpackPrioritized(Number(score));
            return `The head is ${job(id, 'ready')}, with priority ${value('priority', tier)} and arrival number ${value('arrival', arrival)}.`;
          },
        },
        { at: '#prioritizedJob > 0' },
        {
          at: '"LPUSH"',
          note({ args, keys }) {
            const waiting = membersOf(keys, 'prioritized');
            const { tier } = unpackPrioritized(scoreOf(keys, 'prioritized', STARVED));
            return `${job(args[0]!, 'ready')} is now in \`active\`. With priority ${value('priority', tier)}, ${job(STARVED, 'kept')} is still behind ${jobs(waiting.slice(0, waiting.indexOf(STARVED)))}.`;
          },
        },
        { at: 'return prioritizedJob[1]' },
      ],
    },
  ],
  difference:
    'In [EchoMQ 1.3.0](/measured-on/#echomq), a bug [drops the priority of jobs added from Elixir](/r4-03/packing-two-keys/#negative-fractional-and-ignored-priorities).',
};
