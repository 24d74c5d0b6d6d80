import { useRef, type ComponentProps } from 'react';

/** How far a finger must move before its direction is clear, in px. */
export const TOUCH_SLOP = 8;

interface Touch {
  readonly x: number;
  readonly y: number;
  gesture?: 'drag' | 'scroll';
  /** The value under the finger, which has not been passed on yet. */
  value?: number;
}

/** Handlers for a native slider. Browsers move one as soon as it is touched, so these wait until that is not a scroll. */
export function useRangeEvents(onChange: (value: number) => void): ComponentProps<'input'> {
  const touch = useRef<Touch>(undefined);
  return {
    onTouchStart: ({ targetTouches }) =>
      void (touch.current = { x: targetTouches[0]!.clientX, y: targetTouches[0]!.clientY }),
    onTouchMove({ targetTouches }) {
      if (!touch.current) return;
      const across = Math.abs(targetTouches[0]!.clientX - touch.current.x);
      const down = Math.abs(targetTouches[0]!.clientY - touch.current.y);
      if (Math.hypot(across, down) >= TOUCH_SLOP) touch.current.gesture ??= across > down ? 'drag' : 'scroll';
    },
    onTouchEnd() {
      const { gesture, value } = touch.current ?? {};
      touch.current = undefined;
      if (!gesture && value !== undefined) onChange(value);
    },
    onTouchCancel: () => void (touch.current = undefined),
    onChange({ currentTarget: { valueAsNumber } }) {
      if (touch.current && touch.current.gesture !== 'drag') touch.current.value = valueAsNumber;
      else onChange(valueAsNumber);
    },
  };
}
