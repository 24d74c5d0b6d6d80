import { MAIL } from '#engine/queue/keys.ts';
import { Replay } from '#engine/replay/index.ts';
import { expect, test } from 'vitest';
import { counterToggle } from './scenario.ts';

const members = (link: string) => new Replay(counterToggle, link).view().frame.keys.sortedSet(MAIL.prioritized);
const sentences = (link) => new Replay(counterToggle, link).view().moments.map(({ sentence }) => sentence);

test('off: all scores equal, member order; on: arrival order', () => {
  const off = members('');
  expect(off.map(({ member }) => member)).toEqual(['alpha', 'mid', 'zeta']);
  expect(new Set(off.map(({ score }) => score)).size).toBe(1);

  const on = members('1.counter-on');
  expect(on.map(({ member }) => member)).toEqual(['zeta', 'alpha', 'mid']);
  expect(new Set(on.map(({ score }) => score)).size).toBe(3);
});

test('sorts a custom name by its bytes, or last when the counter is on', () => {
  expect(members('1.add-Zulu')[0].member).toBe('Zulu');
  expect(members('1.add-Zulu.counter-on').at(-1)).toEqual({ member: 'Zulu', score: 2 ** 32 + 4 });
});

test('refuses an empty name, a duplicate and a sixth job', () => {
  expect(members('1.counter-on.add-.add-zeta')).toEqual(members('1.counter-on'));
  expect(members('1.add-a.add-b.add-c')).toEqual(members('1.add-a.add-b'));
});

test('adds the jobs again one at a time, each with its number', () => {
  const { moments } = new Replay(counterToggle, '1.counter-on').view();
  const final = members('1.counter-on');
  expect(moments.map(({ keys }) => keys.sortedSet(MAIL.prioritized))).toEqual([
    [],
    [],
    final.slice(0, 1),
    final.slice(0, 1),
    final.slice(0, 2),
    final.slice(0, 2),
    final,
  ]);
  expect(moments.map(({ keys }) => keys.string(MAIL.pc))).toEqual([undefined, '1', '1', '2', '2', '3', '3']);
});

test('plays the first flip in about 4.3 s, under one caption', () => {
  const { moments } = new Replay(counterToggle, '1.counter-on').view();
  expect(moments[0].ms).toBe(1100);
  expect(moments.reduce((total, { ms }) => total + ms, 0) / 1000).toBeCloseTo(4.3, 1);
  expect(new Set(sentences('1.counter-on')).size).toBe(1);
});

test('leaves enough time to read that the jobs are added again', () => {
  const { moments } = new Replay(counterToggle, '1.counter-on').view();
  const [{ sentence }] = moments;
  const shownFor = moments.filter((moment) => moment.sentence === sentence).reduce((total, { ms }) => total + ms, 0);
  expect(sentence).toContain('added again');
  expect(shownFor / sentence.split(' ').length).toBeGreaterThan(220);
});

test('with the counter off, opens with a caption that is short enough to read before the first job drops', () => {
  const [{ sentence, ms }] = new Replay(counterToggle, '1.counter-on.counter-off').view().moments;
  expect(sentence).toContain('added again');
  expect(ms / sentence.split(' ').length).toBeGreaterThanOrEqual(220);
});

test('says that the jobs were added again after a flip, but not before the first', () => {
  const links = ['', '1.counter-on', '1.counter-on.counter-off'];
  const verdicts = links.map((link) => new Replay(counterToggle, link).view().frame.sentence);
  expect(verdicts.map((verdict) => /added again/i.test(verdict))).toEqual([false, true, true]);
});

test('adds the reader’s own job slowly, with a caption for its number', () => {
  expect(new Replay(counterToggle, '1.counter-on.add-abc').view().moments).toMatchObject([
    { sentence: 'Your job arrives 4th.', ms: 700 },
    { sentence: 'Your job takes number 4, and adds it to its score.', ms: 950 },
  ]);
});

test('with the counter off, each job that ties pauses for the comparison before it takes its rank', () => {
  const { moments } = new Replay(counterToggle, '1.counter-on.counter-off').view();
  expect(moments.map(({ state, keys }) => [keys.sortedSet(MAIL.prioritized).length, state.comparing])).toEqual([
    [0, undefined],
    [1, undefined],
    [2, 'alpha'],
    [2, undefined],
    [3, 'mid'],
    [3, undefined],
  ]);
});

test('keeps a typed name out of the sentences, where a backtick would be read as markup', () => {
  const replay = new Replay(counterToggle);
  replay.act('add', 'a`b');
  replay.act('counter', 'off');
  expect(replay.view().moments.map(({ sentence }) => sentence)).toContain(
    'Your job has the same score, so Redis compares the names.',
  );
});

test.each([0, 1, 2, 3, 4])('a job that interrupts the refill at moment %i is numbered after the others', (moment) => {
  const { keys } = new Replay(counterToggle, `1.counter-on._pause-${moment}.add-10`).view().frame;
  expect(keys.sortedSet(MAIL.prioritized).map(({ member, score }) => `${member} ${score % 2 ** 32}`)).toEqual([
    'zeta 1',
    'alpha 2',
    'mid 3',
    '10 4',
  ]);
});

test('plays the first flip, shows later ones immediately, and plays the first again after Reset', () => {
  const replay = new Replay(counterToggle);
  function flip(counter) {
    replay.act('counter', counter);
    return replay.view().isProcess;
  }
  expect(['on', 'off', 'on', 'off', 'on'].map(flip)).toEqual([true, false, false, false, false]);
  replay.reset();
  expect(['on', 'off', 'on'].map(flip)).toEqual([true, false, false]);
});

test('keeps the moments of a later flip, for the player and for paused links', () => {
  expect(sentences('1.counter-on.counter-off.counter-on')).toEqual(sentences('1.counter-on'));
});

test.each([
  ['1.counter-on.add-abc', true],
  ['1.add-Zulu.counter-on.add-abc', true],
  ['1.counter-on.add-abc.add-zz', true],
  ['1.counter-on.add-abc_20', true],
  // The name is taken by then, but the switch adds the job again.
  ['1.add-abc.add-zz.counter-on', true],
  ['1.add-abc', false],
  ['1.counter-on.add-zz', false],
  ['1.counter-on.add-10', false],
  ['1.counter-on.add-abcd', false],
  ['1.add-Zulu.counter-on', false],
])('judges whether %s adds `abc` with the counter on', (link, isReached) => {
  expect(counterToggle.goals[0].isReached(new Replay(counterToggle, link).view().frame)).toBe(isReached);
});

test.each([
  ['1.add-10', false],
  ['1.add-abc.add-zz', false],
  ['1.add-zz.add-10', true],
])('judges whether %s leaves no room for `abc`', (link, needsReset) => {
  expect(counterToggle.goals[0].needsReset(new Replay(counterToggle, link).view().frame)).toBe(needsReset);
});

test('an older link keeps the space after a name', () => {
  expect(new Replay(counterToggle, '3.add-mid_20._end').view().frame.state.arrivals).toContain('mid ');
});
