import { withoutBase } from '#base-path.ts';
import { getProgress, updateProgress, watchProgress } from '#reader/progress-store.ts';
import { markReached, pageProgress } from '#reader/progress.ts';
import type { Frame, Goal } from '#replay/index.ts';
import { useEffect, useState, useSyncExternalStore } from 'react';

export interface Challenges {
  readonly all: readonly { readonly name: string; readonly text: string; readonly isReached: boolean }[];
  /** The name of the first open challenge. */
  readonly current: string | undefined;
  /** For screen readers, if this frame completed a challenge. */
  readonly announcement: string | undefined;
}

const currentPage = (): string => withoutBase(window.location.pathname);
/** Joined, because `useSyncExternalStore` compares snapshots by identity. */
const storedGoals = (): string => pageProgress(getProgress(), currentPage()).goals.join(' ');

/**
 * Ticks each challenge whenever its state is reached, by any route, and saves it in the reader's progress.
 * @param isOrdered whether a challenge counts only once all earlier ones are complete
 */
export function useChallenges<State>(
  { id, goals = [] }: { readonly id: string; readonly goals?: readonly Goal<State>[] },
  frame: Frame<State>,
  isAtStart: boolean,
  isOrdered = false,
): Challenges {
  const stored = new Set(useSyncExternalStore(watchProgress, storedGoals, () => '').split(' '));
  const open = goals.filter(({ name }) => !stored.has(`${id}/${name}`));
  const [checked, setChecked] = useState({ frame, completed: [] as readonly Goal<State>[] });
  const isComplete = (goal: Goal<State>, index: number): boolean =>
    (isOrdered ? open.slice(0, index + 1) : [goal]).every(({ isReached }) => isReached(frame));
  if (checked.frame !== frame) setChecked({ frame, completed: isAtStart ? [] : open.filter(isComplete) });
  const { completed } = checked;
  useEffect(() => {
    for (const { name } of completed)
      updateProgress((progress) => markReached(progress, currentPage(), `${id}/${name}`));
  }, [id, completed]);

  const [next] = open;
  return {
    all: goals.map((goal) => ({ name: goal.name, text: goal.text, isReached: !open.includes(goal) })),
    current: next?.name,
    announcement:
      completed.length > 0 ? `Challenge complete.${next && !isOrdered ? ` Next: ${next.text}` : ''}` : undefined,
  };
}
