import { expect, test } from 'vitest';
import { isSolution, judgeText, LEVELS } from './levels.ts';

const judge = (number, text) => judgeText(LEVELS[number - 1], text);

test.each(LEVELS)('$id fails its starter, and its answer pops one job at a time', (level) => {
  expect(judgeText(level, level.starter).fault).toBeTruthy();
  const { fault, pictures } = judgeText(level, level.answer);
  expect(fault).toBeUndefined();
  expect(pictures[1].taken.at(-1)).toBe(pictures[0].set[0].member);
  expect(pictures[1].exchanges.map(({ command }) => command[0])).toEqual(['ZPOPMIN']);
});

test.each([
  [1, '-1 / arrival'],
  [2, 'priority + arrival / 10'],
  [3, 'priority * 4e9 + arrival'],
  [3, 'priority + arrival / 1e10'],
  [4, '(Date.now() / 1000 + seconds) * 1000'],
  [5, 'priority == 1 ? now - 15000 : now'],
  [6, '-bid * 864e5 + now'],
  [6, '(1e5 - bid) * 1e9 + now'],
  [7, 'max(previous + 1, popped)'],
])('level %i accepts %s', (number, text) => {
  expect(isSolution(judge(number, text))).toBe(true);
});

test.each([
  [1, 'max(arrival, 2)', 'only in order because of their names'],
  [2, 'priority + arrival', '`password` is more urgent'],
  [3, 'priority * 3999999999 + arrival', 'same score'],
  [3, 'priority * 1e10 + arrival % 1e9', 'wrap'],
  [4, 'seconds * 1000', '1970'],
  [4, 'now + seconds', '50 ms after it was added'],
  [4, '(floor(now / 1000) + seconds) * 1000', '750 ms early'],
  [4, 'now + max(seconds, 1) * 1000', '1 s late'],
  [4, 'now + min(seconds, 86400) * 1000', 'early'],
  [5, 'priority', 'ids decide a tie'],
  [5, 'now + priority * 1000', '`digest` jobs scored lower'],
  [5, 'priority * 1e6 + now', '`digest` job has waited more than 30 s'],
  [5, 'now + priority * 27000', 'lost a tie'],
  [5, 'floor(now / 1000) + priority * 20', 'scores tie'],
  [5, 'now % 864e5 + priority * 20000', 'midnight'],
  [6, '-bid + now / 1e13', 'round'],
  [7, 'previous + 1', '`bakery` job has waited'],
])('level %i explains why %s fails', (number, text, reason) => {
  expect(judge(number, text).fault).toContain(reason);
});

test('gives the exact result of a score that was rounded', () => {
  expect(judge(6, LEVELS[5].starter).pictures[0].sums[0]).toMatchObject({
    exact: '-9008200946799999',
    score: -9008200946800000,
  });
});

test('replays ten seconds on the simulator, which end with the digest at the front', () => {
  const { pictures, excerpt } = judge(5, LEVELS[4].answer);
  expect(excerpt.at(-1).taken).toHaveLength(10);
  expect(pictures[0].set[0].member).toBe(pictures[0].focus);
  expect(pictures[0].focus).toContain('digest');
});

test.each([
  [1, '1 / (arrival - 3)', '`password`'],
  [4, '1 / (seconds - 10)', '`retry`'],
  [7, '0 / previous', '`bakery`'],
])('level %i names the job for which %s is not finite', (number, text, name) => {
  expect(judge(number, text).problem).toContain(name);
});

test.each(LEVELS)('$id lists no variables for a formula that has none', (level) => {
  expect(judgeText(level, '1/0').problem).toMatch(/^The formula gives Infinity for `\w+`( \(`.+\))?\. /);
});
