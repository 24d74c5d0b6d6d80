import { MAIL } from '#engine/queue/keys.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { FIRST, SECOND, counterOrTimestamp } from './scenario.ts';

const members = (link: string) => new Replay(counterOrTimestamp, link).view().frame.keys.sortedSet(MAIL.prioritized);
const order = (link: string): string[] => members(link).map(({ member }) => member);

test('timestamps tie within a millisecond, so jobs sort by name', () => {
  expect(members('')[0]?.score).toBe(members('')[1]?.score);
  expect(order('')).toEqual([SECOND, FIRST]);
});

test('keeps arrival order across milliseconds, or with a counter', () => {
  for (const link of ['1.apart-next', '1.by-counter', '1.by-counter.apart-next'])
    expect(order(link)).toEqual([FIRST, SECOND]);
});

test('works out both orders, whichever tie-breaker scores the real key', () => {
  for (const link of ['', '1.by-counter']) {
    const { orders } = new Replay(counterOrTimestamp, link).view().frame.state;
    expect(orders).toEqual({ timestamp: members(''), counter: members('1.by-counter') });
  }
});
