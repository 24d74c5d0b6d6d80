import type { Frame, Goal } from '#engine/replay/index.ts';
import { useState } from 'react';

/**
 * Returns the instruction that leads to the lesson's fix, until the reader has seen the fix. It then stays away, because
 * a challenge may ask them to bring the fault back.
 * @param hasActed whether the frame is the finished result of something that the reader did
 */
export function useFollowUp<State>(
  followUp: ((frame: Frame<State>, goals: readonly Goal<State>[]) => string | false) | undefined,
  frame: Frame<State>,
  goals: readonly Goal<State>[],
  hasActed: boolean,
): string | undefined {
  const [hasSeenFix, setSeenFix] = useState(followUp === undefined);
  if (hasSeenFix) return undefined;
  const instruction = followUp!(frame, goals);
  if (!instruction && hasActed) setSeenFix(true);
  return instruction || undefined;
}
