import { useLayoutEffect, useRef, type DOMAttributes, type RefObject } from 'react';

/** Moves the focus to the primary action when the focused control leaves the figure, as a popped job's card does. */
export function useKeptFocus(
  figure: RefObject<HTMLElement | null>,
): Pick<DOMAttributes<Element>, 'onFocus' | 'onBlur'> {
  const focused = useRef<Element>(undefined);
  useLayoutEffect(() => {
    const element = focused.current;
    if (!element || (element.isConnected && !element.matches(':disabled, [hidden], [inert] *'))) return;
    focused.current = undefined;
    // The primary action may be in a tab that has just closed.
    const target =
      figure.current?.querySelector<HTMLElement>('[data-main]:not([inert] *)') ??
      figure.current?.querySelector<HTMLElement>('.card-actions button');
    target?.focus({ preventScroll: true });
  });
  return {
    onFocus: ({ target }) => void (focused.current = target),
    onBlur: () => void (focused.current = undefined),
  };
}
