import { MAIL } from '#engine/queue/keys.ts';
import { MAX_PRIORITY } from '#engine/queue/scores.ts';
import { GET_PRIORITY_SCORE, runBullmqFunction } from '#engine/queue/testing/bullmq-function.ts';
import { Replay } from '#engine/replay/index.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { findOvertaker, MAX_COUNTER, packBits } from './scenario.ts';

const frameAfter = (link: string) => new Replay(packBits, link).view().frame;
const stopsOf = (link: string) => new Replay(packBits, link).view().moments.map(({ state }) => state.counter);
const orderAfter = (link: string) =>
  frameAfter(link)
    .keys.sortedSet(MAIL.prioritized)
    .map(({ member }) => member);

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

test('unpacks both fields from the score', () => {
  expect(frameAfter('1.tier-3.counter-42').state).toMatchObject({ tier: 3, counter: 42, score: 12_884_901_930 });
});

test('arrival 1505 overflows a multiplier of 1000 but not 2^32', () => {
  expect(frameAfter('1.skip').state.cramped.slice(-2)).toEqual([
    { member: 'bulk', score: 3004 },
    { member: 'mine', score: 3505 },
  ]);
  expect(orderAfter('1.skip').slice(-2)).toEqual(['mine', 'bulk']);
});

test('orders by priority and then arrival, up to the largest arrival', () => {
  expect(orderAfter('')).toEqual(['urgent', 'mine', 'early', 'late', 'bulk']);
  expect(orderAfter(`1.tier-1.counter-${MAX_COUNTER}`)).toEqual(['urgent', 'mine', 'early', 'late', 'bulk']);
  expect(orderAfter('1.tier-2.counter-6')).toEqual(['urgent', 'mine', 'early', 'late', 'bulk']);
  expect(orderAfter('1.tier-2.counter-8')).toEqual(['urgent', 'early', 'mine', 'late', 'bulk']);
});

test('flipping a bit changes the score by its value and is reversible', () => {
  const { score } = frameAfter('').state;
  for (let bit = 0; bit < 53; bit += 1) {
    expect(Math.abs(frameAfter(`1.flip-${bit}`).state.score - score)).toBe(2 ** bit);
    expect(frameAfter(`1.flip-${bit}.flip-${bit}`).state.score).toBe(score);
  }
});

test('wraps the arrival to 0 without changing the priority', () => {
  expect(frameAfter(`1.counter-${MAX_COUNTER}.later`).state).toMatchObject({ tier: 2, counter: 0 });
});

test('the highest tier and the last arrival fill all 53 bits', () => {
  expect(frameAfter('1.fill').state.score).toBe(2 ** 53 - 1);
});

test.each([
  [3, 42],
  [1, MAX_COUNTER],
  [MAX_PRIORITY, MAX_COUNTER],
])('bullmq’s own function gives tier %i, arrival %i the same score on the real server', async (tier, counter) => {
  await real.call('SET', MAIL.pc, String(counter - 1));
  const { score } = frameAfter(`1.tier-${tier}.counter-${counter}`).state;
  expect(await runBullmqFunction(real, GET_PRIORITY_SCORE, MAIL.pc, tier)).toBe(score);
});

test.each([
  ['', undefined],
  ['1.counter-1003', undefined],
  ['1.counter-1004', 'bulk'],
  ['1.skip', 'bulk'],
  ['1.tier-1.counter-1008', 'early'],
  ['1.tier-3.skip', undefined],
])('after “%s”, the less urgent job just ahead of mine is %s with 1000, and none with 2^32', (link, overtaker) => {
  const { state, keys } = frameAfter(link);
  expect(findOvertaker(state.cramped, state.tier)).toBe(overtaker);
  expect(findOvertaker(keys.sortedSet(MAIL.prioritized), state.tier)).toBeUndefined();
});

test('the first press pauses at 999 and 1000, and names the new order only at the end', () => {
  const { moments, frame } = new Replay(packBits, '1.skip').view();
  expect(moments.map(({ state }) => state.counter)).toEqual([500, 999, 1000, 1505]);
  expect(moments[1]?.sentence).toContain('the last that fits');
  expect(moments[2]?.sentence).toContain('still priority 2, but now sorts as priority 3');
  expect(moments[3]?.sentence).not.toContain('bulk');
  expect(frame.sentence).toContain('`mine` (priority 2) now runs after `bulk`');
});

test.each([
  ['1.skip.counter-1004', '`mine` and `bulk` tie at 3004, so their names decide'],
  ['1.tier-1.counter-2004', '`mine` and `bulk` tie at 3004, so their names decide'],
  ['1.tier-1.counter-1007', '`mine` and `early` tie at 2007, so their names decide'],
  ['1.counter-1005', 'now runs after `bulk`'],
])('after “%s”, says that %s', (link, words) => {
  expect(frameAfter(link).sentence).toContain(words);
});

test('a press skips the stops that the counter has passed', () => {
  expect(stopsOf('1.counter-999.skip')).toEqual([1000, 2499]);
  expect(stopsOf('1.skip.skip')).toEqual([]);
});

test('an action that interrupts the first press starts from the arrival number that is shown', () => {
  expect(frameAfter('3.skip._pause-1.tier-1._end').state).toMatchObject({ tier: 1, counter: 999 });
});
