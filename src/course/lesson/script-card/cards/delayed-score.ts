import { DUE, jobName, slotOf } from '#course/figures/same-millisecond-band/scenario.ts';
import { OPENS } from '#course/figures/shared/data/jobs.ts';
import { formatTime } from '#lib/time.ts';
import type { CardDefinition } from '../definition.ts';
import { job, jobs, value } from '../markup.ts';
import { membersOf, scoreOf } from '../read-keys.ts';

const [FIRST, SECOND] = [jobName(0), jobName(1)];
const delay = DUE - OPENS;

export const card: CardDefinition = {
  title: `How \`${SECOND}\` gets its score`,
  file: 'addDelayedJob-6.lua',
  scripts: ['addDelayedJob'],
  echomq: 'EchoMQ.Scripts.add_delayed_job/4',
  setUp: ({ queue }) => queue.add(FIRST, {}, { jobId: FIRST, delay }),
  run: ({ queue }) => queue.add(SECOND, {}, { jobId: SECOND, delay }),
  tones: { delayedTimestamp: 'due', 'currentMaxScore + 1': 'arrival' },
  excerpts: [
    {
      function: 'getDelayedScore',
      lines: [
        { at: 'local minScore' },
        {
          at: 'local maxScore',
          note: ({ local }) =>
            `These are the ends of the block for ${value('due', formatTime(Number(local('delayedTimestamp')), 'millisecond'))}.`,
        },
        {
          at: '"ZREVRANGEBYSCORE"',
          note({ reply }) {
            const [id = '', score] = reply as string[];
            return `The last job in that block is ${job(id)}, with tie-breaker ${value('arrival', slotOf(Number(score)))}.`;
          },
        },
        {
          at: 'return currentMaxScore + 1',
          note({ local, final }) {
            const score = scoreOf(final, 'delayed', SECOND);
            return `${job(SECOND)} gets ${value('due', local('delayedTimestamp'))} × 4096 + ${value('arrival', slotOf(score))} = ${value('score', score)}.`;
          },
        },
      ],
    },
    {
      function: 'addDelayedJob',
      lines: [
        { at: '"ZADD"', note: ({ keys }) => `The set now holds ${jobs(membersOf(keys, 'delayed'))}, in that order.` },
      ],
    },
  ],
};
