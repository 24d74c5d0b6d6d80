import { useEffect, type RefObject } from 'react';

/** The height of the sticky file name, in px. */
const STICKY = 26;

function bringIntoView(pane: HTMLElement, selector: string): void {
  const row = pane.querySelector<HTMLElement>(selector);
  if (!row) return;
  const { scrollTop, clientHeight } = pane;
  const isInView = row.offsetTop >= scrollTop + STICKY && row.offsetTop + row.offsetHeight <= scrollTop + clientHeight;
  if (!isInView) pane.scrollTo({ top: row.offsetTop - clientHeight / 3 });
}

/** Scrolls the pane, but not the page, to the element that matches. An empty selector does nothing. */
export function useKeepInView(pane: RefObject<HTMLElement | null>, selector: string): void {
  useEffect(() => {
    if (selector === '') return;
    const frame = requestAnimationFrame(() => pane.current && bringIntoView(pane.current, selector));
    return () => cancelAnimationFrame(frame);
  }, [pane, selector]);
}
