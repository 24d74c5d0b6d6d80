import { expect, test } from 'vitest';
import { update, type Measured } from './measured.ts';

const REDIS: Measured = { server: 'Redis 7.0.15', bullmq: '6.7.0', date: '2026-12-01', commands: 410_000 };
const NOTES = '400000 Redis 7.0.15\n5000 Redis 7.0.15\n';

test('the first run is kept, with what all its servers answered', () => {
  expect(update([], NOTES, '6.7.0', '2026-12-01')).toEqual([REDIS]);
});

test('a run like the last one changes nothing', () => {
  const before = [REDIS];
  expect(update(before, NOTES, '6.7.0', '2027-01-01')).toBe(before);
});

test.each([
  ['another bullmq', NOTES, '6.8.0', [{ ...REDIS, bullmq: '6.8.0', date: '2027-01-01' }]],
  [
    'many more commands',
    `${NOTES}400000 Redis 7.0.15\n`,
    '6.7.0',
    [{ ...REDIS, date: '2027-01-01', commands: 810_000 }],
  ],
  [
    'another server',
    '99 Valkey 8.1.0\n',
    '6.7.0',
    [{ server: 'Valkey 8.1.0', bullmq: '6.7.0', date: '2027-01-01', commands: 99 }, REDIS],
  ],
])('%s is new', (_, notes, bullmq, after) => {
  expect(update([REDIS], notes, bullmq, '2027-01-01')).toEqual(after);
});
