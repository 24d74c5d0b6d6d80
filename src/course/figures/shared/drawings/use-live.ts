import { useStage } from '#ui/drawing/index.ts';
import { PlayheadContext } from '#ui/drawing/motion.ts';
import { use, useCallback, useSyncExternalStore } from 'react';

/** Returns a value that follows the playhead between frames. Each change is a render, so keep the caller small. */
export function useLive<Value extends string | number>(valueAt: (time: number) => Value): Value {
  const { time, liveTime } = use(PlayheadContext);
  const live = useStage().isStill ? undefined : liveTime;
  const subscribe = useCallback((onChange: () => void) => live?.on('change', onChange) ?? (() => {}), [live]);
  const read = (): Value => valueAt(live?.get() ?? time);
  return useSyncExternalStore(subscribe, read, read);
}
