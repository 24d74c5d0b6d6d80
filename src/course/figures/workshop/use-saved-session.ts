import type { StatesDetail } from '#ui/figure/index.ts';
import { keepText, keptText } from '#ui/kept-text.ts';
import { useEffect } from 'react';
import { workshop } from './scenario.ts';

/** Saves the queue when the reader leaves the page, and restores it after a reload. */
export function useSavedSession(open: (link: string) => void): void {
  useEffect(() => {
    const saved = keptText(workshop.id);
    // Deferred so that it overrides the older state in the URL, which the card opens after this effect.
    const timer = saved === undefined ? undefined : setTimeout(() => open(saved));

    const save = (): void => {
      const states: StatesDetail = new URLSearchParams();
      document.dispatchEvent(new CustomEvent('name-states', { detail: states }));
      keepText(workshop.id, states.get(workshop.id) ?? undefined);
    };
    window.addEventListener('pagehide', save);
    return () => {
      clearTimeout(timer);
      window.removeEventListener('pagehide', save);
    };
  }, [open]);
}
