import { animate, mix, type Easing, type MotionValue } from 'framer-motion';
import { createContext, use, useLayoutEffect, useRef } from 'react';
import { useStage } from './stage-context.ts';

/** How long a move takes at normal speed. */
const MOVE_MS = 450;

export interface Timing {
  /** Skips the animation. Set it on anything that tracks a drag. */
  readonly instant?: boolean | undefined;
}

export interface Playhead {
  /** The current frame's time, or a later one if the reader paused before the next frame. */
  readonly time: number;
  /** Runs from there to the next frame's time during playback. */
  readonly liveTime: MotionValue<number> | undefined;
  /** How long the frame is shown at normal speed, in ms, if it is a moment in a process. */
  readonly ms?: number | undefined;
}

export const PlayheadContext = createContext<Playhead>({ time: 0, liveTime: undefined });
/** The reader's playback speed, where 1 is normal. */
export const SpeedContext = createContext(1);

/** How a value gets to its target. */
export interface Plan<Value> {
  /** Both in ms at normal speed. They default to 450 and 0. */
  readonly ms?: number | undefined;
  readonly delay?: number | undefined;
  /** Defaults to `easeOut`, because a label that changes immediately needs its shape to follow quickly. */
  readonly ease?: Easing;
  /** The value at a progress from 0 to 1. Defaults to a straight line. */
  readonly at?: ((progress: number) => Value) | undefined;
  /** Called when the move ends or is interrupted. */
  readonly onEnd?: (() => void) | undefined;
}

interface Tween<Value> extends Timing {
  readonly target: Value;
  /** Where the first move starts. Without it, the first target is drawn directly. */
  readonly entry: Value | undefined;
  readonly draw: (value: Value) => void;
  /** Called when a move starts, with the value on screen. */
  readonly plan?: (start: Value) => Plan<Value>;
}

/**
 * Moves a value to each new target, from wherever it is on screen, and draws every step without a React render.
 * This costs far less to mount and update than a motion component.
 */
export function useTween<Value extends Record<string, number | string>>(tween: Tween<Value>): void {
  const { canAnimate, width, isStill } = useStage();
  const speed = use(SpeedContext);
  const shown = useRef(tween.entry ?? tween.target);
  const key = Object.values(tween.target).join();
  useLayoutEffect(() => {
    const { target, instant, draw, plan } = tween;
    if (shown.current === target) return;
    // A size that has just been given has no earlier value to start from.
    const start = Object.fromEntries(
      Object.keys(target).map((name) => [name, shown.current[name] ?? target[name]]),
    ) as Value;
    function show(value: Value): void {
      shown.current = value;
      draw(value);
    }
    const hasArrived = Object.values(shown.current).join() === key;
    if (instant || hasArrived || !canAnimate()) return show(target);
    const { ms = MOVE_MS, delay = 0, ease = 'easeOut', at = mix(start, target), onEnd } = plan?.(start) ?? {};
    show({ ...at(0) });
    let isStopped = false;
    const animation = animate(0, 1, {
      duration: ms / speed / 1000,
      delay: delay / speed / 1000,
      ease,
      onUpdate(progress) {
        // Stopping reports one last step, when there may be nothing left to draw on.
        if (!isStopped) show(progress < 1 ? { ...at(progress) } : target);
      },
      onComplete: () => onEnd?.(),
    });
    return () => {
      isStopped = true;
      animation.stop();
      onEnd?.();
    };
    // oxlint-disable-next-line react/exhaustive-deps -- only a new target starts a move, and a resize ends one
  }, [key, width, isStill]);
}
