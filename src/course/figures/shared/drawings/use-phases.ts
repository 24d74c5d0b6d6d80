import type { Frame } from '#engine/replay/index.ts';
import { useChange, useIsUnderway } from '#ui/drawing/cast/index.ts';
import { useState } from 'react';
import { BOARD } from '../data/players.ts';

/** Returns the last frame whose moves have ended. Unlike `useLanded`, it skips a frame that was interrupted. */
function useLandedFrame<State>(frame: Frame<State>): Frame<State> {
  const isUnderway = useIsUnderway(useChange(frame, JSON.stringify([frame.state, frame.keys.sortedSet(BOARD)])));
  const [landed, setLanded] = useState(frame);
  if (!isUnderway && landed !== frame) setLanded(frame);
  return isUnderway ? landed : frame;
}

/**
 * Splits a change to a leaderboard into three phases. Whatever is drawn from `frame` moves first, and each of the
 * returned frames catches up when the moves of the phase before it have ended.
 */
export function usePhases<State>(frame: Frame<State>): readonly [second: Frame<State>, third: Frame<State>] {
  const second = useLandedFrame(frame);
  return [second, useLandedFrame(second)];
}
