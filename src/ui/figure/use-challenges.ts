import { withoutBase } from '#lib/base-path.ts';
import { getProgress, updateProgress, watchProgress } from '#progress/progress-store.ts';
import { markReached, pageProgress } from '#progress/progress.ts';
import type { Frame, Goal, TimeMachine } from '#engine/replay/index.ts';
import { useEffect, useState, useSyncExternalStore } from 'react';
import { useIsUnderwayIn } from '../drawing/cast/use-landed.ts';
import type { Landings } from '../drawing/landings.ts';
import { trackInheritedGoals } from './inherited-goals.ts';

export interface Challenges {
  readonly all: readonly { readonly name: string; readonly text: string; readonly isReached: boolean }[];
  /** The name of the next challenge. One that is still possible goes before one that needs a reset. */
  readonly current: string | undefined;
  /** The name of the challenge to show: the one that was just completed, until `showNext` is called, or else `current`. */
  readonly shown: string | undefined;
  readonly showNext: () => void;
  /** Whether the current challenge has become impossible without a reset. */
  readonly needsReset: boolean;
  /** Whether the current challenge is met only because of the link that the figure opened. */
  readonly isInherited: boolean;
  /** Whether the reader has yet to move on from the challenge that this frame completed. */
  readonly showsTick: boolean;
  /** The name of the challenge that this frame completed, if any. */
  readonly justCompleted: string | undefined;
  /** Whether the move that completed it is still in progress. Until it ends, only screen readers are told. */
  readonly isLanding: boolean;
  /** How many frames have completed a challenge, so that each is announced. */
  readonly completions: number;
  /** For screen readers, if this frame completed a challenge. */
  readonly announcement: string | undefined;
  /** The next challenge, as screen readers announce it. Ordered challenges are left to the figure's `Tasks`. */
  readonly prompt: string | undefined;
}

interface ChallengeSource<State> {
  readonly id: string;
  readonly goals: readonly Goal<State>[];
  readonly replay: Pick<TimeMachine<{ readonly frame: Frame<State> }>, 'view' | 'subscribe'>;
}

/** Rewords a challenge to follow the words “Start again”. */
export const afterRestart = (text: string): string => `, then ${text.charAt(0).toLowerCase()}${text.slice(1)}`;

const currentPage = (): string => withoutBase(window.location.pathname);
/** Joined, because `useSyncExternalStore` compares snapshots by identity. */
const storedGoals = (): string => pageProgress(getProgress(), currentPage()).goals.join(' ');

/**
 * Ticks each challenge whenever the reader reaches its state, by any route, and saves it in the reader's progress.
 * @param frame undefined during a drag or playback, when nothing is judged
 * @param isOrdered whether a challenge counts only once all earlier ones are complete
 */
export function useChallenges<State>(
  { id, goals, replay }: ChallengeSource<State>,
  frame: Frame<State> | undefined,
  isAtStart: boolean,
  isOrdered: boolean,
  landings: Landings,
): Challenges {
  const stored = new Set(useSyncExternalStore(watchProgress, storedGoals, () => '').split(' '));
  const open = goals.filter(({ name }) => !stored.has(`${id}/${name}`));
  const [checked, setChecked] = useState({ frame, completed: [] as readonly Goal<State>[], completions: 0 });
  const [isInherited] = useState(() => trackInheritedGoals(replay, goals));
  const isComplete = (goal: Goal<State>, index: number): boolean =>
    (isOrdered ? open.slice(0, index + 1) : [goal]).every(
      (each) => frame && each.isReached(frame) && !isInherited(each),
    );
  if (frame && checked.frame !== frame) {
    const reached = isAtStart ? [] : open.filter(isComplete);
    setChecked({ frame, completed: reached, completions: checked.completions + Math.sign(reached.length) });
  }
  const { completed, completions } = checked;
  const [dismissed, setDismissed] = useState(0);
  useEffect(() => {
    for (const { name } of completed)
      updateProgress((progress) => markReached(progress, currentPage(), `${id}/${name}`));
  }, [id, completed]);

  const needsReset = (goal: Goal<State> | undefined): boolean =>
    Boolean(checked.frame && goal && (isInherited(goal) || goal.needsReset?.(checked.frame)));
  const next = open.find((goal) => isOrdered || !needsReset(goal)) ?? open[0];
  const done = frame && completed[0];
  const isLanding = useIsUnderwayIn(landings, done && completed);
  const showsTick = done !== undefined && dismissed !== completions;
  return {
    all: goals.map((goal) => ({ name: goal.name, text: goal.text, isReached: !open.includes(goal) })),
    current: next?.name,
    shown: (showsTick ? done : next)?.name,
    showsTick,
    showNext: () => setDismissed(completions),
    needsReset: needsReset(next),
    isInherited: next !== undefined && isInherited(next),
    completions,
    justCompleted: done?.name,
    isLanding,
    announcement: done && (isOrdered ? 'Challenge complete.' : `Challenge complete: ${done.text}`),
    prompt:
      next && !isOrdered
        ? `Next challenge: ${needsReset(next) ? `Start again${afterRestart(next.text)}` : next.text}`
        : undefined,
  };
}
