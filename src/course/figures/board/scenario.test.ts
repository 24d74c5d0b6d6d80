import { Replay } from '#engine/replay/index.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { BOARD } from '../shared/data/players.ts';
import { board } from './scenario.ts';

test('one write re-ranks the scorer and everyone overtaken', () => {
  const { exchanges, keys, sentence } = new Replay(board, '1.score-eve').view().frame;
  expect(keys.sortedSet(BOARD).map(({ member }) => member)).toEqual(['fay', 'dan', 'cat', 'bob', 'ann', 'eve']);
  expect(exchanges.map(({ command }) => command[0])).toEqual(['ZINCRBY', 'ZREVRANK']);
  expect(sentence).toBe('`eve` is 1st with 98 points. 4 players moved down without a write.');
});

test('starts a new player from zero', () => {
  const { sentence } = new Replay(board, '1.score-gus').view().frame;
  expect(sentence).toBe('`gus` is 7th with 10 points.');
});

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

const add = (from: number, to: number): string[][] =>
  Array.from({ length: to - from }, (_, index) => ['ZADD', BOARD, String(index), `player:${1e6 + from + index}`]);

/** Memory per player, in bytes. */
const bytesEach = async (): Promise<number> =>
  Number(await real.call('MEMORY', 'USAGE', BOARD, 'SAMPLES', '0')) / Number(await real.call('ZCARD', BOARD));

test('converts a listpack to a skip list permanently at 129 members', async () => {
  await real.pipeline(add(0, 128));
  expect(await real.call('OBJECT', 'ENCODING', BOARD)).toBe('listpack');
  expect(await bytesEach()).toBeLessThan(27);
  await real.pipeline(add(128, 129));
  expect(await real.call('OBJECT', 'ENCODING', BOARD)).toBe('skiplist');
  await real.call('ZREMRANGEBYRANK', BOARD, '10', '-1');
  expect(await real.call('OBJECT', 'ENCODING', BOARD)).toBe('skiplist');
});

test('converts to a skip list for a name over 64 bytes', async () => {
  await real.call('DEL', BOARD);
  await real.call('ZADD', BOARD, '1', 'x'.repeat(64));
  expect(await real.call('OBJECT', 'ENCODING', BOARD)).toBe('listpack');
  await real.call('ZADD', BOARD, '1', 'x'.repeat(65));
  expect(await real.call('OBJECT', 'ENCODING', BOARD)).toBe('skiplist');
});

test('uses about 100 bytes per player on a large board', async () => {
  await real.pipeline(add(0, 100_000));
  expect(await bytesEach()).toBeGreaterThan(real.differences.has('compactSortedSets') ? 55 : 85);
  expect(await bytesEach()).toBeLessThan(115);
});
