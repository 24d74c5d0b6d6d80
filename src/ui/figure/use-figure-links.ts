import type { TimeMachine } from '#engine/replay/index.ts';
import { useEffect } from 'react';

/** Detail of the `show-figure` event, which a phrase in the prose dispatches on `document`. */
export interface ShowDetail {
  /** The figure's element id. */
  readonly figure: string;
  /** Link text. */
  readonly state: string;
}

/** Detail of the `name-states` event. Every figure that has been changed adds its link text. */
export type StatesDetail = URLSearchParams;

/** Opens the state in the page's URL, then responds to the two events above. */
export function useFigureLinks(
  id: string,
  { open, show, link }: Pick<TimeMachine<object>, 'open' | 'show' | 'link'>,
): void {
  useEffect(() => {
    const requested = new URLSearchParams(window.location.search).get(id);
    // A figure that was woken by a phrase has missed its event. It only plays the phrase if it is docked.
    const phrases = document.querySelectorAll<HTMLElement>(`a[data-figure-to-show="${id}"][data-clicked]`);
    if ([...phrases].some(({ dataset }) => dataset.state === requested))
      show(requested!, Boolean(document.getElementById(id)?.querySelector('[data-dock]')));
    else if (requested !== null) open(requested);
    const showPhrase = ({ detail }: CustomEvent<ShowDetail>): void => {
      if (detail.figure === id) show(detail.state);
    };
    const report = ({ detail }: CustomEvent<StatesDetail>): void => {
      const state = link();
      if (state) detail.set(id, state);
    };
    const listeners = new AbortController();
    document.addEventListener('show-figure', showPhrase as EventListener, { signal: listeners.signal });
    document.addEventListener('name-states', report as EventListener, { signal: listeners.signal });
    return () => listeners.abort();
  }, [id, open, show, link]);
}
