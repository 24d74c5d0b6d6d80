import { ErrorReply } from '#engine/redis/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { BOARD } from '../shared/data/players.ts';
import { SCORES, readRanks, ranksOf, tiedRanks } from './scenario.ts';

const after = (link: string) => new Replay(tiedRanks, link).view().frame;

test('breaks ties in reverse lexicographic order', () => {
  const { keys, sentence } = after('1.dan-90');
  expect(keys.sortedSet(BOARD).map(({ member }) => member)).toEqual(['eve', 'bob', 'cat', 'dan', 'ann']);
  expect(sentence).toBe('`dan` ties with `cat` and `bob`, and goes ahead by name alone.');
});

test('names the player whose ranks all differ', () => {
  expect(after('1.dan-95').sentence).toContain('`bob` is 4th (ordinal), 3rd (shared) and 2nd (dense).');
  expect(after('1.dan-95').state.featured).toBe('bob');
  expect(after('1.dan-95').exchanges[1]!.command).toEqual(['ZREVRANK', BOARD, 'bob']);
});

const scoresAfter = (link: string): string[] =>
  after(link)
    .keys.sortedSet(SCORES)
    .map(({ member }) => member);

test('keeps exactly the distinct scores in the second set', () => {
  expect(scoresAfter('')).toEqual(['70', '80', '90', '95']);
  expect(scoresAfter('1.dan-95')).toEqual(['70', '90', '95']);
  expect(scoresAfter('1.dan-95.dan-80')).toEqual(['70', '80', '90', '95']);
});

let real: RealRedis;
beforeAll(async () => {
  real = await RealRedis.start();
});
afterAll(() => real.stop());

test('computes the same three ranks as a real server', async () => {
  const { keys } = after('1.dan-95');
  const players = keys.sortedSet(BOARD);
  expect(
    ranksOf(
      players,
      players.find(({ member }) => member === 'bob')!,
    ),
  ).toEqual({
    ordinal: 4,
    shared: 3,
    dense: 2,
  });
  for (const key of [BOARD, SCORES]) {
    const members = keys.sortedSet(key).flatMap(({ member, score }) => [String(score), member]);
    // oxlint-disable-next-line no-await-in-loop
    await real.call('ZADD', key, ...members);
  }
  for (const player of players) {
    const sent: string[][] = [];
    readRanks((...words) => {
      sent.push(words.map(String));
      return words[0] === 'ZSCORE' ? String(player.score) : 0;
    }, player.member);
    // oxlint-disable-next-line no-await-in-loop
    const [rank, , above, aboveOnce] = await real.pipeline(sent);
    const { ordinal, shared, dense } = ranksOf(players, player);
    expect([rank, above, aboveOnce]).toEqual([ordinal - 1, shared - 1, dense - 1]);
  }
});

test('supports ZREVRANK WITHSCORE from Redis 7.2', async () => {
  await real.call('DEL', BOARD);
  await real.call('ZADD', BOARD, '90', 'ann');
  const reply = await real.call('ZREVRANK', BOARD, 'ann', 'WITHSCORE');
  if (!real.differences.has('noRankWithScore')) expect(reply).toEqual([0, '90']);
  else expect(reply).toBeInstanceOf(ErrorReply);
});

const danAfter = (link) =>
  after(link)
    .keys.sortedSet(BOARD)
    .find(({ member }) => member === 'dan').score;

test('raises dan to the next score above his, one tie at a time', () => {
  expect(['1.raise', '1.raise.raise', '1.raise.raise.raise'].map(danAfter)).toEqual([90, 95, 95]);
});
