import { MAIL } from '#engine/queue/keys.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { zpopmin } from './scenario.ts';

const after = (link) => new Replay(zpopmin, link).view().frame;

test('the first press sends ZPOPMIN', () => {
  expect(after('1.pop').exchanges[0]).toEqual({
    command: ['ZPOPMIN', MAIL.prioritized],
    reply: ['reset', '4294967298'],
  });
});

test('pops by priority and then arrival, including jobs added in between', () => {
  const { keys } = after('1.pop.add-2.pop.pop.add-1.pop.pop.pop.pop.pop');
  expect(keys.list(MAIL.active).toReversed().join(' ')).toBe('reset alert invoice job-7 receipt job-6 digest');
});

test('starts again with the original jobs and scores', () => {
  const { keys } = after('1.pop.add-2.again');
  expect(keys.sortedSet(MAIL.prioritized)).toEqual(after('').keys.sortedSet(MAIL.prioritized));
  expect(keys.list(MAIL.active)).toEqual([]);
});

test('on a busy day, an urgent job is added before every pop, so the older, less urgent jobs never run', () => {
  const { moments, frame } = new Replay(zpopmin, '1.busy').view();
  expect(moments.map(({ keys }) => keys.sortedSet(MAIL.prioritized).length)).toEqual([6, 5, 6, 5, 6, 5, 6, 5, 6]);
  expect(frame.keys.list(MAIL.active).toReversed()).toEqual(['reset', 'alert', 'job-6', 'job-7', 'job-8']);
  expect(zpopmin.goals.some(({ isReached }) => isReached(frame))).toBe(false);
});

test('a busy day carries on from the reader’s queue, unless digest has already run', () => {
  expect(after('1.pop.pop.pop.pop.busy').keys.list(MAIL.active)).toHaveLength(9);
  expect(after('1.pop.pop.pop.pop.busy').keys.sortedSet(MAIL.prioritized)).toMatchObject([{ member: 'digest' }]);
  expect(after('1.pop.pop.pop.pop.pop.busy').keys.list(MAIL.active)).toEqual(after('1.busy').keys.list(MAIL.active));
});

test('remembers a busy day that got past its first round, until the figure starts again', () => {
  const links = [
    '1.pop.add-1',
    '1.busy.pop.add-1',
    '1.busy._pause-0.pop',
    '1.pop.pop.pop.pop.pop.busy',
    '1.busy.again',
  ];
  expect(links.map((link) => Boolean(after(link).state.hasBeenBusy))).toEqual([false, true, false, true, false]);
});

test.each([
  ['1.busy.pop', true],
  ['1.add-1.pop', true],
  ['1.busy._pause-3.pop', true],
  ['1.busy.pop.add-3', true],
  ['1.busy', false],
  ['1.busy.add-3', false],
  ['1.busy.pop.add-1', false],
  ['1.busy.pop.add-2', false],
  ['1.pop.busy', false],
  ['1.pop.again', false],
])('sets isStepping from the reader’s pop until a job is overtaken: %s gives %s', (link, isStepping) => {
  expect(Boolean(after(link).state.isStepping)).toBe(isStepping);
});

test('a busy day’s own pops don’t count as the reader’s', () => {
  const { moments } = new Replay(zpopmin, '1.busy.pop.busy').view();
  expect(moments.map(({ state }) => state.isStepping)).toEqual(Array(9).fill(false));
});

test('says that an empty pop deletes the counter, and then numbers the next job 1', () => {
  const link = `1${'.pop'.repeat(6)}`;
  expect(after(link).sentence).toMatch(/returns nothing.*deletes its arrival counter/);
  expect(after(link).exchanges.at(-1)).toEqual({ command: ['DEL', MAIL.pc], reply: 1 });
  expect(after(`${link}.add-1`).keys.string(MAIL.pc)).toBe('1');
});

test('doesn’t mention the counter once an earlier empty pop has deleted it', () => {
  expect(after(`1${'.pop'.repeat(7)}`).sentence).toBe('The pop returns nothing.');
});

test('remembers the score that each pop returned, even after the counter has restarted', () => {
  expect(after(`1${'.pop'.repeat(6)}.add-2.pop`).state.popped.slice(-2)).toEqual([
    { member: 'digest', score: 3 * 2 ** 32 + 3 },
    { member: 'job-6', score: 2 * 2 ** 32 + 1 },
  ]);
});

test.each(['1.busy.pop', '1.busy._pause-3.pop', '1.pop.again.pop', '1.pop.pop.pop.pop.pop.busy'])(
  'after %s, the remembered pops match the active list',
  (link) => {
    const { state, keys } = after(link);
    expect(state.popped.map(({ member }) => member)).toEqual(keys.list(MAIL.active).toReversed());
  },
);

const [challenge] = zpopmin.goals;

test.each([
  '1',
  '1.pop',
  '1.pop.pop',
  '1.pop.pop.pop.pop',
  '1.add-2',
  '1.add-3',
  '1.add-1',
  '1.add-1.add-1.pop',
  '1.busy',
  '1.busy._pause-2',
  '1.busy.add-1',
  '1.pop.pop.pop.busy',
  '1.pop.pop.pop.add-1.again',
])('after %s, following the challenge completes it with the last pop', (link) => {
  expect(challenge.needsReset(after(link))).toBe(false);
  expect(challenge.isReached(after(`${link}.pop.pop.pop.add-1`))).toBe(false);
  expect(challenge.isReached(after(`${link}.pop.pop.pop.add-1.pop`))).toBe(true);
});

test.each([
  ['a busy day adds the urgent job', '1.pop.pop.pop.busy'],
  ['the reader pops a busy day’s urgent job', '1.pop.pop.pop.busy._pause-0.pop'],
  ['the reader empties the set after a busy day', '1.pop.pop.pop.busy.pop.pop'],
  ['a busy day makes the first pops', '1.busy.add-1.pop'],
  ['a busy day makes the last pop', '1.pop.pop.pop.add-1.busy'],
  ['a busy day has taken the reader’s urgent job', '1.pop.pop.pop.add-1.busy.pop'],
  ['a busy day has started again', '1.pop.pop.pop.pop.pop.busy.add-1.pop'],
  ['the new job is not urgent', '1.pop.pop.pop.add-2.pop.pop'],
  ['the urgent job comes too soon', '1.pop.pop.add-1.pop.pop.pop'],
  ['the figure has started again', '1.pop.pop.pop.again.add-1.pop'],
])('the challenge is not complete when %s', (_, link) => {
  expect(challenge.isReached(after(link))).toBe(false);
});

test('the challenge asks for a fresh start only when there is nothing to pop', () => {
  const links = [0, 1, 2, 3, 4, 5].map((pops) => `1${'.pop'.repeat(pops)}`);
  expect(links.filter((link) => challenge.needsReset(after(link)))).toEqual([links.at(-1)]);
});
