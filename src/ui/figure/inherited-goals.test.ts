import { expect, test } from 'vitest';
import { zpopmin } from '#course/figures/zpopmin/scenario.ts';
import { Replay } from '#engine/replay/index.ts';
import { trackInheritedGoals } from './inherited-goals.ts';

const SOLUTION = '1.pop.pop.pop.add-1.pop';
const [goal] = zpopmin.goals;

function solve(replay) {
  for (const [name, ...args] of [['pop'], ['pop'], ['pop'], ['add', 1], ['pop']]) replay.act(name, ...args);
}

test.each([
  ['does nothing', () => {}, true],
  ['does something else', (replay) => replay.act('add', 3), true],
  ['goes back and forward', (replay) => [replay.back(), replay.forward(), replay.act('pop')], true],
  ['clicks another phrase and goes back', (replay) => [replay.show('1.pop'), replay.back()], true],
  ['goes back and takes the last step', (replay) => [replay.back(), replay.act('pop')], false],
  ['resets and solves it', (replay) => [replay.reset(), solve(replay)], false],
  ['clicks a phrase that solves it', (replay) => replay.show(SOLUTION, false), false],
])('when a link solves a challenge and the reader %s', (_, act, expected) => {
  const replay = new Replay(zpopmin);
  const isInherited = trackInheritedGoals(replay, zpopmin.goals);
  replay.open(SOLUTION);
  act(replay);
  expect(goal.isReached(replay.view().frame)).toBe(true);
  expect(isInherited(goal)).toBe(expected);
});

test('a reader who finishes what a link began has reached the goal', () => {
  const replay = new Replay(zpopmin);
  const isInherited = trackInheritedGoals(replay, zpopmin.goals);
  replay.open('1.pop.pop.pop.add-1');
  replay.act('pop');
  expect([goal.isReached(replay.view().frame), isInherited(goal)]).toEqual([true, false]);
});
