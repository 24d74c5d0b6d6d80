import type { Goal, Scenario } from './scenario.ts';

/**
 * Returns the challenges that a page sets.
 * @param names separated by spaces. Defaults to the scenario's `defaultGoals`, or else to all of its challenges.
 * @throws if the scenario has no challenge with one of the names
 */
export function chooseGoals<State>(
  { id, goals = [], defaultGoals }: Pick<Scenario<State, Record<string, never>>, 'id' | 'goals' | 'defaultGoals'>,
  names = defaultGoals,
): readonly Goal<State>[] {
  if (names === undefined) return goals;
  return names.split(' ').map((name) => {
    const goal = goals.find((each) => each.name === name);
    if (!goal) throw new Error(`${id} has no challenge called "${name}"`);
    return goal;
  });
}
