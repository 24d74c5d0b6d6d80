import { readFileSync } from 'node:fs';
import { Scripting } from '#engine/lua/index.ts';
import { ErrorReply, Redis } from '#engine/redis/index.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { RealRedis } from '#tests/helpers/real-redis.ts';
import { BOARD } from '../shared/data/players.ts';
import { ADD_POINTS, packPoints, unpackPoints } from './packed.ts';
import { pointsIn, scoreUpdate, type Rule } from './scenario.ts';

const ALL = '1.write-3.write-4.write-5.write-6';

test.each<[Rule, Record<string, number>]>([
  ['last', { bob: 90, cat: 60, ann: 50 }],
  ['best', { bob: 90, ann: 90, cat: 65 }],
  ['sum', { cat: 185, bob: 160, ann: 140 }],
  ['earliest', { ann: 90, bob: 90, cat: 65 }],
])('builds and previews the %s board', (rule, board) => {
  const { keys } = new Replay(scoreUpdate, `${ALL}.rule-${rule}`).view().frame;
  const players = keys.sortedSet(BOARD).toReversed();
  expect(new Replay(scoreUpdate, ALL).view().frame.state.boards[rule]).toEqual(players);
  expect(players.map(({ member, score }) => [member, pointsIn(score, rule)])).toEqual(Object.entries(board));
});

test('best + time is independent of write order', () => {
  const boards = ['3.write-4.write-5.write-6', '6.write-5.write-4.write-3'].map((order) =>
    new Replay(scoreUpdate, `1.rule-earliest.write-${order}`).view().frame.keys.sortedSet(BOARD),
  );
  expect(boards[0]).toEqual(boards[1]);
});

test('changing the latest result replaces it on every board', () => {
  const { state, keys } = new Replay(scoreUpdate, '1.rule-sum.write-3.points-100').view().frame;
  expect(Object.values(state.boards).map(([leader]) => leader!.member)).toEqual(['ann', 'ann', 'ann', 'ann', 'ann']);
  expect(keys.sortedSet(BOARD).at(-1)).toEqual({ member: 'ann', score: 190 });
});

test('GT keeps a record only when it refuses the write', () => {
  expect(new Replay(scoreUpdate, '1.write-3').view().frame.sentence).toContain('`GT` keeps 90');
  expect(new Replay(scoreUpdate, '1.write-4').view().frame.sentence).toContain('`GT` raises 70 to 90');
});

const AT = 1_706_648_400;

test('packs exactly below 2^21 points and loses seconds from there on', () => {
  for (const points of [0, 90, 2 ** 21 - 1]) expect(unpackPoints(packPoints(points, AT))).toEqual({ points, at: AT });
  const scores = [0, 1, 2, 3].map((later) => packPoints(2 ** 21, AT + later));
  expect(new Set(scores).size).toBeLessThan(4);
});

const isTied = (points: number, at: number): boolean => points + 1 - at / 1e10 === points + 1 - (at + 1) / 1e10;

test('a fractional timestamp loses seconds from 2^19 points', () => {
  const seconds = Array.from({ length: 1000 }, (_, later) => AT + later);
  expect(seconds.some((at) => isTied(2 ** 19, at))).toBe(true);
  expect(seconds.some((at) => isTied(2 ** 19 - 1, at))).toBe(false);
});

test('ZINCRBY adds a point and keeps the old time', () => {
  const redis = new Redis();
  redis.call('ZADD', BOARD, String(packPoints(90, AT)), 'bob');
  expect(unpackPoints(Number(redis.call('ZINCRBY', BOARD, String(2 ** 32), 'bob')))).toEqual({ points: 91, at: AT });
});

test.each([
  ['ZADD', ['ZADD', BOARD], ['90', '80'], '80'],
  ['ZADD GT', ['ZADD', BOARD, 'GT'], ['90', '80'], '90'],
  ['ZADD NX', ['ZADD', BOARD, 'NX'], ['90', '80'], '70'],
  ['ZINCRBY', ['ZINCRBY', BOARD], ['20', '10'], '100'],
])('two servers that both read a record of 70 write it with %s', (_, command, values, record) => {
  const redis = new Redis();
  redis.call('ZADD', BOARD, '70', 'ann');
  for (const value of values) redis.call(...command, value, 'ann');
  expect(redis.call('ZSCORE', BOARD, 'ann')).toBe(record);
});

test('the script adds points and updates the timestamp, including for a new player', async () => {
  const real = await RealRedis.start();
  const redis = new Redis({ commands: new Scripting().commands });
  const add = ['EVAL', ADD_POINTS, '1', BOARD, 'bob'];
  const commands = [
    [...add, '90', String(AT)],
    [...add, '1', String(AT + 60)],
    ['ZSCORE', BOARD, 'bob'],
  ];
  const replies = commands.map((command) => redis.call(...command));
  expect(await real.pipeline(commands)).toEqual(replies);
  expect(replies).toEqual([90, 91, String(packPoints(91, AT + 60))]);
  await real.stop();
});

test('the lesson’s packed scores match its comments', () => {
  const lesson = readFileSync('content/r4-05/the-score-update-path.mdx', 'utf8');
  const written = [...lesson.matchAll(/GT (\d+) \w+ +# (\d+) points at (\d+)/g)].map((match) =>
    match.slice(1).map(Number),
  );
  expect(written).toHaveLength(2);
  for (const [score, points, at] of written) expect(score).toBe(packPoints(points!, at!));
});

test('the script rejects milliseconds and leaves the board unchanged', async () => {
  const real = await RealRedis.start();
  const [reply, size] = await real.pipeline([
    ['EVAL', ADD_POINTS, '1', BOARD, 'bob', '10', String(AT * 1000)],
    ['ZCARD', BOARD],
  ]);
  await real.stop();
  expect(reply).toEqual(new ErrorReply('ERR time must be in seconds'));
  expect(size).toBe(0);
});

test.each([
  ['SUM', 74],
  ['MAX', 10],
])('a %s union of seven packed 10-point scores decodes to %i points', async (aggregate, points) => {
  const real = await RealRedis.start();
  const days = Array.from({ length: 7 }, (_, day) => `day:${day}`);
  const replies = await real.pipeline([
    ...days.map((key, day) => ['ZADD', key, String(packPoints(10, AT + day * 86_400)), 'ann']),
    ['ZUNIONSTORE', 'week', '7', ...days, 'AGGREGATE', aggregate],
    ['ZSCORE', 'week', 'ann'],
  ]);
  await real.stop();
  expect(unpackPoints(Number(replies.at(-1))).points).toBe(points);
});

test('gives the earlier of two tied players the higher score, with the numbers that the lesson uses', () => {
  const { keys } = new Replay(scoreUpdate, '1.write-3.write-4.rule-timed').view().frame;
  expect(keys.sortedSet(BOARD).slice(-2)).toEqual([
    { member: 'bob', score: 9095 },
    { member: 'ann', score: 9099 },
  ]);
});

test.each([
  [`${ALL}.rule-timed`, true],
  [`${ALL}.points-100.rule-timed`, true],
  ['1.rule-timed.write-3.write-4.write-5.write-6', true],
  ['1.write-3.write-4.rule-timed', false],
  [`${ALL}.rule-best`, false],
])('judges whether %s has every result on the “Best + time” board', (link, isReached) => {
  expect(scoreUpdate.goals[0].isReached(new Replay(scoreUpdate, link).view().frame)).toBe(isReached);
});
