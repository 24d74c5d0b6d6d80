/** What Back does after a phrase in the prose or a restart has replaced a figure's history. */
import { describe, expect, test } from 'vitest';
import { whole } from './domain.ts';
import { Replay } from './replay.ts';

const spell = (letter) => ({
  params: [],
  run({ state, moment }) {
    moment({ state, sentence: 'Writing.' });
    return { state: { word: state.word + letter, line: 0 }, sentence: `Wrote ${letter}.` };
  },
});
const scenario = {
  id: 'speller',
  watch: () => [],
  start: () => ({ state: { word: '', line: 0 }, sentence: 'Empty.' }),
  actions: {
    ...Object.fromEntries([...'abxyz'].map((letter) => [letter, spell(letter)])),
    to: {
      params: [whole(0, 9)],
      continuous: true,
      run: ({ state }, line) => ({ state: { ...state, line }, sentence: `Line ${line}.` }),
    },
  },
};
const withSubsteps = {
  ...scenario,
  substeps: {
    actions: ['to'],
    jumpTo: (_, line) => ({ name: 'to', args: [line] }),
    of: ({ line }) => ({ position: line, length: 9 }),
  },
};

const wordOf = (replay) => replay.view().frame.state.word;

function afterSteps(replay = new Replay(scenario)) {
  replay.act('a');
  replay.act('b');
  return replay;
}

describe('when a phrase has replaced the reader’s steps', () => {
  test.each([[['1.x']], [['1.x.y', '1.z', '1.x']], [['']]])('Back returns to them after %j', (phrases) => {
    const replay = afterSteps();
    for (const phrase of phrases) replay.show(phrase);
    expect(replay.view().canUndoReplacement).toBe(true);
    replay.back();
    expect(replay.view()).toMatchObject({ position: 2, length: 2, isWatched: false, canUndoReplacement: false });
    expect([wordOf(replay), replay.view().announcement.text]).toEqual(['ab', expect.stringContaining('Wrote b.')]);
    replay.back();
    expect(wordOf(replay)).toBe('a');
  });

  test.each([1, 2])('Forward still redoes the %i steps that the reader had undone', (undone) => {
    const replay = afterSteps();
    for (let step = 0; step < undone; step++) replay.back();
    replay.show('1.x');
    replay.back();
    expect(replay.view()).toMatchObject({ position: 2 - undone, length: 2 });
    for (let step = 0; step < undone; step++) replay.forward();
    expect(wordOf(replay)).toBe('ab');
  });

  test('Back returns to the moment at which the reader had paused', () => {
    const replay = afterSteps();
    replay.followPlayer(replay.view().frame, () => ({ pause: { moment: 0 }, isPlaying: false }));
    const link = replay.link();
    replay.show('1.x');
    replay.back();
    expect([replay.view().pausedAt, replay.link()]).toEqual([{ moment: 0 }, link]);
  });

  test('pausing the phrase and cancelling a drag don’t count as steps', () => {
    const replay = afterSteps();
    replay.show('1.x.y');
    replay.followPlayer(replay.view().frame, () => ({ pause: { moment: 0 }, isPlaying: false }));
    const cancel = replay.bookmark();
    replay.act('z');
    cancel();
    replay.back();
    expect(wordOf(replay)).toBe('ab');
  });

  test('Back returns to the reader’s substep, however many substeps the phrase has', () => {
    const replay = new Replay(withSubsteps);
    replay.goTo(4);
    replay.show('1.x.to-7');
    replay.back();
    expect(replay.view().frame.state).toEqual({ word: '', line: 4 });
  });

  test('Back returns to steps that were taken on an earlier opening', () => {
    const replay = new Replay(scenario, '1.z', '1.y');
    replay.open('1.a');
    replay.act('b');
    for (const phrase of ['1._new.x', '1._new.x.x']) replay.show(phrase);
    expect(wordOf(replay)).toBe('zxx');
    replay.back();
    expect([wordOf(replay), replay.link()]).toEqual(['yab', '3.a.b._end']);
  });

  test('the steps of a link count as the reader’s', () => {
    const replay = new Replay(scenario);
    replay.open('1.a.b');
    replay.show('1.x');
    replay.back();
    expect(wordOf(replay)).toBe('ab');
  });
});

test.each([[['']], [['1.x']], [['1.x', '', '1.x']]])(
  'Back restores the reader’s steps after restarting from %j',
  (links) => {
    const replay = afterSteps();
    for (const link of links) replay.restart(link);
    expect(wordOf(replay)).toBe(links.at(-1).slice(2));
    replay.back();
    expect(wordOf(replay)).toBe('ab');
  },
);

describe('Back undoes one step', () => {
  test('if the reader had taken none before the phrases', () => {
    const replay = new Replay(scenario);
    replay.show('1.a.b', false);
    replay.back();
    replay.show('1.x.y');
    replay.back();
    expect(wordOf(replay)).toBe('x');
  });

  test('once the reader has taken a step since the phrase', () => {
    const replay = afterSteps();
    replay.show('1.x.y');
    replay.act('z');
    const words = [1, 2, 3].map(() => (replay.back(), wordOf(replay)));
    expect(words).toEqual(['xy', 'x', '']);
  });

  test('once the reader has moved to another substep', () => {
    const replay = afterSteps(new Replay(withSubsteps));
    replay.show('1.x.to-7');
    replay.forward();
    replay.back();
    expect(replay.view().frame.state).toEqual({ word: 'x', line: 7 });
  });

  test.each([
    ['Reset', (replay) => (replay.reset(), replay.show('1.y.z'))],
    ['a link is opened', (replay) => replay.open('1.y.z')],
  ])('after %s', (_, leave) => {
    const replay = afterSteps();
    replay.show('1.x');
    leave(replay);
    replay.back();
    expect(wordOf(replay)).toBe('y');
  });
});
