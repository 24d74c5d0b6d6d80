import { NOW, PAYMENT } from '#course/figures/claim-race/race.ts';
import { OPENS } from '#course/figures/shared/data/jobs.ts';
import { fireTime } from '#engine/queue/index.ts';
import { formatTime, SECOND } from '#lib/time.ts';
import type { CardDefinition } from '../definition.ts';
import { job, jobs, value } from '../markup.ts';
import { membersOf, scoreOf } from '../read-keys.ts';

/** How long the job has been due when the figure's workers poll, in ms. */
const OVERDUE = 2 * SECOND;

export const card: CardDefinition = {
  title: `How one worker claims the \`${PAYMENT}\` job`,
  file: 'moveToActive-11.lua',
  scripts: ['moveToActive', 'addDelayedJob'],
  echomq: 'EchoMQ.Scripts.move_to_active/4',
  setUp({ queue, pass }) {
    queue.add(PAYMENT, {}, { jobId: PAYMENT, delay: NOW * SECOND - OVERDUE - OPENS });
    pass(NOW * SECOND - OPENS);
  },
  run: ({ queue }) => queue.moveToActive('token'),
  tones: { '(timestamp + 1) * 0x1000 - 1': 'due' },
  excerpts: [
    {
      function: 'promoteDelayedJobs',
      lines: [
        {
          at: '"ZRANGEBYSCORE"',
          note: ({ args, reply, keys }) =>
            `Reading up to now, ${value('due', formatTime(fireTime(Number(args[1]))))}, finds ${jobs(reply as string[], 'ready')}, due at ${formatTime(fireTime(scoreOf(keys, 'delayed', PAYMENT)))}.`,
        },
        { at: '#jobs > 0' },
        {
          at: '"ZREM"',
          note: ({ reply }) =>
            `\`ZREM\` replies ${value('score', String(reply))}. No other worker could read in between.`,
        },
        { at: '"LPUSH"', note: ({ args }) => `${job(args[0]!, 'ready')} has no priority, so it joins \`wait\`.` },
      ],
    },
    {
      lines: [
        {
          at: 'local jobId = rcall("RPOPLPUSH"',
          note: ({ keys }) =>
            `The same run of the script moves ${jobs(membersOf(keys, 'active'), 'ready')} to \`active\`, for this worker to run.`,
        },
      ],
    },
  ],
};
