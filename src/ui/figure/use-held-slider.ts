import { useEffect, useState, type RefObject } from 'react';

const SLIDER = '.drag-input, input[type=range]';
/** Arrow keys count as one drag until they have rested for this long, in ms. */
const KEY_REST_MS = 600;

/** Whether the reader is in the middle of moving a slider inside `container`, by pointer or by keyboard. */
export function useHeldSlider(container: RefObject<HTMLElement | null>): boolean {
  const [isHeld, setHeld] = useState(false);
  useEffect(() => {
    const listeners = new AbortController();
    const options = { signal: listeners.signal, capture: true };
    let timer: ReturnType<typeof setTimeout> | undefined;
    function hold(event: Event): void {
      const { target, type } = event;
      // A press that opens the context menu may never be released.
      const opensMenu = event instanceof PointerEvent && (event.button !== 0 || event.ctrlKey);
      if (opensMenu || !(target as Element).closest(SLIDER)) return;
      clearTimeout(timer);
      setHeld(true);
      if (type === 'keydown') timer = setTimeout(release, KEY_REST_MS);
    }
    const release = (): void => setHeld(false);
    const lift = ({ isPrimary }: PointerEvent): void => void (isPrimary && release());
    for (const type of ['pointerdown', 'keydown']) container.current!.addEventListener(type, hold, options);
    for (const type of ['pointerup', 'pointercancel'] as const) addEventListener(type, lift, options);
    return () => {
      listeners.abort();
      clearTimeout(timer);
    };
  }, [container]);
  return isHeld;
}
