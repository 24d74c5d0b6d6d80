import { useEffect, useEffectEvent, useRef, type RefObject } from 'react';

/** Caps a frame, in ms, so that time does not jump after the tab was hidden. */
const MAX_FRAME = 250;

/** Calls `onTick` with the elapsed ms on every frame while `running` and on screen. @returns the ref to observe */
export function useTicker<T extends Element>(running: boolean, onTick: (elapsed: number) => void): RefObject<T | null> {
  const element = useRef<T>(null);
  const tick = useEffectEvent(onTick);
  useEffect(() => {
    if (!running || !element.current) return;
    let frame = 0;
    let last: number | undefined;
    const step = (time: number): void => {
      if (last !== undefined) tick(Math.min(time - last, MAX_FRAME));
      last = time;
      frame = requestAnimationFrame(step);
    };
    const visible = new Set<Element>();
    const observer = new IntersectionObserver((entries) => {
      for (const { target, isIntersecting } of entries) visible[isIntersecting ? 'add' : 'delete'](target);
      cancelAnimationFrame(frame);
      last = undefined;
      if (visible.size > 0) frame = requestAnimationFrame(step);
    });
    observer.observe(element.current.closest('.playground') ?? element.current);
    // A screen reader can scroll a figure's control to the top of the window, which leaves the drawing above it.
    const controls = element.current.closest('figure')?.querySelectorAll('.card-actions, .card-options');
    for (const row of controls ?? []) observer.observe(row);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [running]);
  return element;
}
