import type { Frame, Goal, TimeMachine } from '#engine/replay/index.ts';

/**
 * Tracks the goals that a figure meets only because of the link that it opened. Stepping through the link's history
 * earns nothing, and neither does an action that leaves the goal met.
 * The reader has to reach the goal, or click a phrase that does.
 * @returns a function that tells whether the current view has inherited a goal
 */
export function trackInheritedGoals<State>(
  { view, subscribe }: Pick<TimeMachine<{ readonly frame: Frame<State> }>, 'view' | 'subscribe'>,
  goals: readonly Goal<State>[],
): (goal: Goal<State>) => boolean {
  let inherited: readonly Goal<State>[] = [];
  let met = inherited;
  subscribe(() => {
    const { frame, origin, isWatched } = view();
    const metBefore = met;
    met = (origin === 'link' ? goals : inherited).filter(({ isReached }) => isReached(frame));
    if (origin === 'link') inherited = met;
    else if (isWatched && origin !== 'phrase') inherited = met.filter((goal) => metBefore.includes(goal));
  });
  return (goal) => view().origin !== 'phrase' && inherited.includes(goal) && met.includes(goal);
}
