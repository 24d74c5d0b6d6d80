import { useState } from 'react';

/**
 * Returns the instruction that leads to the lesson's fix, until the reader has seen the fix. It then stays away, because
 * a challenge may ask them to bring the fault back.
 * @param instruction what the figure's `followUp` returns for the current frame, if it has one
 * @param hasActed whether the frame is the finished result of something that the reader did
 */
export function useFollowUp(instruction: string | false | undefined, hasActed: boolean): string | undefined {
  const [hasSeenFix, setSeenFix] = useState(instruction === undefined);
  if (hasSeenFix) return undefined;
  if (!instruction && hasActed) setSeenFix(true);
  return instruction || undefined;
}
