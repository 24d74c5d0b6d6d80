import { expect, test } from 'vitest';
import { Replay, whole, type Scenario } from './index.ts';

const fill = ({ send, moment }, count) => {
  for (let n = 1; n <= count; n++) {
    send('RPUSH', 'list', n);
    moment({ state: n, time: 10 * n, sentence: n === 1 ? 'Filling the list.' : undefined });
  }
  send('LLEN', 'list');
  return { state: 0, sentence: 'Done.' };
};

const scenario: Scenario<number, Record<string, readonly number[]>> = {
  id: 'fill',
  watch: () => ['list'],
  start: () => ({ state: 0, sentence: 'Empty.' }),
  actions: {
    fill: { params: [whole(1, 9)], run: fill },
    drag: { params: [whole(1, 9)], continuous: true, run: fill },
    fail: {
      params: [],
      run({ send }) {
        send('RPUSH', 'list', 'half done');
        throw new Error('It broke.');
      },
    },
  },
};

test('a moment holds the keys and commands so far, and inherits the sentence', () => {
  const replay = new Replay(scenario);
  replay.act('fill', 2);
  const { moments, frame } = replay.view();
  const summary = [...moments, frame].map(({ keys, exchanges, sentence }) => [
    keys.list('list'),
    exchanges.length,
    sentence,
  ]);
  expect(summary).toEqual([
    [['1'], 1, 'Filling the list.'],
    [['1', '2'], 2, 'Filling the list.'],
    [['1', '2'], 3, 'Done.'],
  ]);
  expect(moments[0].ms).toBeGreaterThan(moments[1].ms);
  expect(replay.link()).toBe(new Replay(scenario, '1.fill-2').linkWithOpening());
});

test.each([
  ['an action', (replay) => replay.act('fill', 2), true],
  ['a phrase', (replay) => replay.show('1.fill-1.fill-2'), true],
  ['a drag', (replay) => replay.act('drag', 2), false],
  ['a link', (replay) => replay.open('1.fill-2'), false],
  ['Forward', (replay) => [replay.act('fill', 2), replay.back(), replay.forward()], false],
])('whether %s starts playback', (_, change, plays) => {
  const replay = new Replay(scenario);
  change(replay);
  const { moments, isProcess, isWatched } = replay.view();
  expect(moments).toHaveLength(2);
  expect(isProcess && isWatched).toBe(plays);
});

test('an action that throws reports the error and leaves no trace', () => {
  const replay = new Replay(scenario);
  replay.act('fail');
  expect(replay.view()).toMatchObject({ position: 0, problem: expect.stringContaining('It broke.') });
  replay.act('fill', 1);
  expect(replay.view().problem).toBe('');
  expect(replay.view().frame.keys.list('list')).toEqual(['1']);
});
