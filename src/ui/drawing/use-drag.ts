import { use, useEffect, useEffectEvent, useRef, useState, type PointerEvent as ReactPointerEvent } from 'react';
import { flushSync } from 'react-dom';
import { TOUCH_SLOP } from '../controls/use-range-events.ts';
import { HoldContext, type HoldFigure } from './stage-context.ts';
import type { Point } from './types.ts';

/** How far a click may wobble, in px. */
const MOUSE_SLOP = 3;

interface DragHandlers {
  /** Whether a finger that has moved by this much, in px, is dragging rather than scrolling. */
  readonly isDrag: (offset: Point) => boolean;
  readonly onStart: (press: Press) => void;
  /** Called when a mouse button goes down or a finger taps, after `onStart` and once the figure has paused. */
  readonly onPress: () => void;
  /** @param offset from where the pointer went down, in px */
  readonly onMove: (offset: Point) => void;
  /** Called after `onStart`, if the pointer is released without having moved. */
  readonly onTap: (event: PointerEvent) => void;
  readonly onEnd: () => void;
  /** Called instead of all the others if a finger scrolls the page. */
  readonly onScroll: () => void;
}

interface Press extends Point {
  readonly pointerId: number;
  readonly isTouch: boolean;
  readonly target: EventTarget;
}

/**
 * Follows one pointer through a drag. A mouse takes hold immediately, and a finger once its direction is clear. Escape,
 * or the browser taking over the pointer, undoes the drag.
 * @returns the handler for `pointerdown`
 */
export function useDrag(handlers: DragHandlers): (event: ReactPointerEvent) => void {
  const hold = use(HoldContext);
  const [press, setPress] = useState<Press>();
  const drag = useRef<{ readonly release: ReturnType<HoldFigure> | undefined; hasMoved: boolean }>(undefined);

  // Holding the figure pauses it, and the handlers that come next need the values at which it stopped.
  const start = useEffectEvent((): void =>
    flushSync(() => {
      drag.current = { release: hold?.(), hasMoved: false };
      handlers.onStart(press!);
    }),
  );
  const finish = useEffectEvent((isCancelled: boolean): void => {
    setPress(undefined);
    if (!drag.current) return;
    drag.current.release?.(isCancelled);
    drag.current = undefined;
    handlers.onEnd();
  });
  const current = useEffectEvent((): DragHandlers => handlers);

  useEffect(() => {
    if (!press) return;
    if (!press.isTouch) current().onPress();
    const slop = press.isTouch ? TOUCH_SLOP : MOUSE_SLOP;
    function move({ clientX, clientY }: PointerEvent): void {
      const offset = { x: clientX - press!.x, y: clientY - press!.y };
      if (!drag.current?.hasMoved && Math.hypot(offset.x, offset.y) < slop) return;
      if (!drag.current && !current().isDrag(offset)) return cancel();
      if (!drag.current) start();
      drag.current!.hasMoved = true;
      current().onMove(offset);
    }
    function lift(event: PointerEvent): void {
      if (!drag.current) {
        start();
        current().onPress();
      }
      if (!drag.current!.hasMoved) current().onTap(event);
      listeners.abort();
      finish(false);
    }
    function cancel(): void {
      if (!drag.current) current().onScroll();
      listeners.abort();
      finish(true);
    }
    // Pointer capture would be lost when the drag reorders a list and React moves the element.
    const listeners = new AbortController();
    const { signal } = listeners;
    const listen = (type: `pointer${'move' | 'up' | 'cancel'}`, listener: (event: PointerEvent) => void): void =>
      window.addEventListener(type, (event) => event.pointerId === press.pointerId && listener(event), { signal });
    listen('pointermove', move);
    listen('pointerup', lift);
    listen('pointercancel', cancel);
    window.addEventListener('keydown', ({ key }) => key === 'Escape' && cancel(), { signal });
    return () => listeners.abort();
  }, [press]);
  // The handle can leave in the middle of a drag.
  useEffect(() => () => finish(false), []);

  return (event) => {
    const { button, ctrlKey, isPrimary, pointerId, pointerType, target, clientX: x, clientY: y } = event;
    // On a Mac, Ctrl-click opens the context menu, and no release follows.
    if (button !== 0 || ctrlKey || !isPrimary || press) return;
    event.preventDefault();
    const next = { pointerId, isTouch: pointerType !== 'mouse', target, x, y };
    setPress(next);
    if (next.isTouch) return;
    drag.current = { release: hold?.(), hasMoved: false };
    handlers.onStart(next);
  };
}
