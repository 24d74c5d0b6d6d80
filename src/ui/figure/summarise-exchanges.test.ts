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
    { command: 'INCR pc', reply: '2' },
    { command: 'ZPOPMIN q', reply: '(empty array)' },
  ]);
});

test('falls back to the last command and shortens a long reply', () => {
  expect(summariseExchanges(exchanges, ['ZADD'])).toEqual([
    { command: 'LRANGE q 0 -1', reply: 'a, b, c, d, e, f and 2 more' },
  ]);
});
