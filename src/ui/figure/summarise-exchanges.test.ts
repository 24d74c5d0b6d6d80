import { expect, test } from 'vitest';
import { summariseExchanges } from './summarise-exchanges.ts';

const exchanges = [
  { command: ['INCR', 'pc'], reply: 1 },
  { command: ['INCR', 'pc'], reply: 2 },
  { command: ['ZPOPMIN', 'q'], reply: [] },
  { command: ['LRANGE', 'q', '0', '-1'], reply: [...'abcdefgh'] },
];

test('shows the last call of each key command in the order sent', () => {
  expect(summariseExchanges(exchanges, ['ZPOPMIN', 'INCR'])).toEqual([
    { command: 'INCR pc', reply: '2', room: 'any' },
    { command: 'ZPOPMIN q', reply: '(empty array)', room: 'any' },
  ]);
});

test('falls back to the last command and shortens a long reply', () => {
  expect(summariseExchanges(exchanges, ['ZADD'])).toEqual([
    { command: 'LRANGE q 0 -1', reply: 'a, b, c, d, e, f and 2 more', room: 'any' },
  ]);
});

test('shortens keys and long replies, but never an argument', () => {
  const command = ['ZRANGEBYSCORE', 'emq:mail:delayed', '-inf', '6990431846404095', 'LIMIT', '0', '1000'];
  const [summary] = summariseExchanges([{ command, reply: ['welcome', 'invoice', 'receipt', 'reminder', 'digest'] }]);
  expect(summary.command).toBe('ZRANGEBYSCORE …delayed -inf 6990431846404095 LIMIT 0 1000');
  expect(summary.reply).toBe('welcome and 4 more');
});

test('leaves the less important command off a phone when both would not fit', () => {
  const both = ['ZREM', 'ZADD'].map((name) => ({
    command: [name, 'jobs', '6990431846404095', 'reminder-1'],
    reply: 1,
  }));
  expect(summariseExchanges(both, ['ZADD', 'ZREM']).map(({ room }) => room)).toEqual(['wide', 'any']);
});

test('counts a reply’s elements when even one is too long to fit', () => {
  const command = ['ZRANGEBYLEX', 'by-member', '[user:20:', '(user:99:~~~~~~'];
  const reply = ['user:20:1706648450:share', 'user:21:1706648450:share'];
  expect(summariseExchanges([{ command, reply }])[0]).toMatchObject({
    command: command.join(' '),
    reply: '2 elements',
  });
});

test('never separates a member from its score', () => {
  const command = ['ZRANGEBYSCORE', 'emq:mail:delayed', '(6990431846404095', '+inf', 'WITHSCORES', 'LIMIT', '0', '2'];
  const reply = ['report', '6990432829440000', 'digest', '6990432829440001'];
  expect(summariseExchanges([{ command, reply }])[0].reply).toBe('2 members');
  expect(summariseExchanges([{ command: ['ZPOPMIN', 'q', '4'], reply: [...reply, ...reply] }])[0].reply).toBe(
    'report, 6990432829440000 and 3 more',
  );
});
