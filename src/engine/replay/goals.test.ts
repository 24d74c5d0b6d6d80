import { expect, test } from 'vitest';
import { chooseGoals } from './goals.ts';

const scenario = { id: 'clock', goals: ['a', 'b', 'c'].map((name) => ({ name })) };
const namesOf = (goals) => goals.map(({ name }) => name);

test('prefers the page’s challenges to the scenario’s defaults, and those to the full list', () => {
  expect(namesOf(chooseGoals({ ...scenario, defaultGoals: 'b' }, 'c a'))).toEqual(['c', 'a']);
  expect(namesOf(chooseGoals({ ...scenario, defaultGoals: 'b' }))).toEqual(['b']);
  expect(namesOf(chooseGoals(scenario))).toEqual(['a', 'b', 'c']);
});

test('throws if a page names a challenge that does not exist', () => {
  expect(() => chooseGoals(scenario, 'a d')).toThrow('clock has no challenge called "d"');
});
