import { pushToWait, removeByName } from '../tour/queue-stops.ts';
import { defineWalkthrough } from '../walkthrough.ts';

export default defineWalkthrough({
  title: 'The right keys in the wrong order',
  file: 'promote-9.lua',
  scripts: ['promote', 'addDelayedJob', 'addPrioritizedJob'],
  watch: ['delayed', 'wait', 'prioritized'],
  fields: { urgent: { label: 'Prioritised jobs', min: 0, max: 3, first: 1 } },
  tour: {
    lanes: ['delayed', 'wait', 'prioritized'],
    stops: [
      removeByName,
      {
        at: { command: 'HMGET', key: 'prioritized' },
        title: 'Read the wrong key',
        explain: ({ reply }) =>
          Array.isArray(reply)
            ? 'The script mistakes `prioritized` for `meta`. That key does not exist yet, so there is no error.'
            : 'The script expects the `meta` hash but gets a sorted set. It fails, and the job `yours` is never put back.',
      },
      pushToWait,
    ],
  },
  goal: {
    name: 'in-spite-of-it',
    text: 'Use Options to get the job `yours` safely into `wait`.',
    isReached: ({ members }) => members('wait').includes('yours'),
  },
  opensAfter: (command) => command === 'ZREM',
  setUp({ queue }, { urgent }) {
    queue.add('send', {}, { jobId: 'yours', delay: 60_000 });
    for (let nth = 1; nth <= urgent; nth += 1) queue.add('send', {}, { jobId: `urgent-${nth}`, priority: 1 });
  },
  run({ queue: { keys }, call, scripts }) {
    // The order in which EchoMQ 1.3.0's `Scripts.promote/3` gives them.
    const order = ['delayed', 'wait', 'pc', 'prioritized', 'paused', 'marker', 'events', 'meta'] as const;
    const given = [...order.map((part) => keys[part]), `${keys['']}yours`];
    call('EVAL', scripts.promote!.content, String(given.length), ...given, keys[''], 'yours');
  },
});
