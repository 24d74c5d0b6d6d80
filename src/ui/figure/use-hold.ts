import type { Replay } from '#engine/replay/index.ts';
import { useCallback, useLayoutEffect, useRef } from 'react';
import type { HoldFigure } from '../drawing/stage-context.ts';
import type { Playable, Playback } from './use-playback.ts';

/** Returns a stable function that pauses the figure for a drag. If the drag changes nothing, playback carries on. */
export function useHold(
  replay: Pick<Replay<unknown, Record<string, never>>, 'bookmark' | 'view'>,
  playback: Playback<Playable>,
): HoldFigure {
  const latest = useRef(playback);
  useLayoutEffect(() => void (latest.current = playback));
  return useCallback(() => {
    const { isPlaying, pause } = latest.current;
    if (isPlaying) pause();
    const { frame } = replay.view();
    const undo = replay.bookmark();
    return (isCancelled) => {
      const isChanged = replay.view().frame !== frame || replay.view().isBusy;
      if (isChanged && isCancelled) void undo();
      if (!isChanged && isPlaying) latest.current.play();
    };
  }, [replay]);
}
