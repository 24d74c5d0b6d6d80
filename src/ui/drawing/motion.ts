import type { MotionValue, Transition } from 'framer-motion';
import { createContext, use, useEffect, useState } from 'react';
import { useStage } from './stage-context.ts';

/** In seconds. The last beat ends 1.2 s after the press. */
const DURATION = 0.45;
const BEAT = 0.15;
const LAST_BEAT = 5;

export interface Timing {
  /** When it moves within a step, from 0 (the default) to 5. Follow the order of the commands. */
  readonly order?: number | undefined;
  /** Skips the animation. Set it on anything that tracks a drag. */
  readonly instant?: boolean | undefined;
}

export interface Playhead {
  /** The current frame's time. */
  readonly time: number;
  /** Runs from there to the next frame's time during playback. */
  readonly liveTime: MotionValue<number> | undefined;
}

export const PlayheadContext = createContext<Playhead>({ time: 0, liveTime: undefined });
/** The reader's playback speed, where 1 is normal. */
export const SpeedContext = createContext(1);

/** The transition shared by everything that moves. */
export function useTiming({ order = 0, instant }: Timing): Transition {
  const { isStill } = useStage();
  const speed = use(SpeedContext);
  if (isStill || instant) return { duration: 0 };
  return { duration: DURATION / speed, delay: BEAT * Math.min(order, LAST_BEAT), ease: 'easeInOut' };
}

/**
 * Counts beats from 0 whenever `trigger` changes, for text that changes in step with `order`.
 * Returns Infinity after the last beat, on first render and with reduced motion.
 */
export function useBeat(trigger: unknown): number {
  const { isStill } = useStage();
  const [current, setCurrent] = useState({ trigger, beat: Infinity });
  if (current.trigger !== trigger) setCurrent({ trigger, beat: isStill ? Infinity : 0 });
  useEffect(() => {
    if (current.beat === Infinity) return;
    const beat = current.beat < LAST_BEAT ? current.beat + 1 : Infinity;
    const timer = setTimeout(() => setCurrent({ ...current, beat }), BEAT * 1000);
    return () => clearTimeout(timer);
  }, [current]);
  return current.beat;
}
