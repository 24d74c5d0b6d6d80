/** Moves the reader's place when they follow one of their route's own links. */
import { withoutBase } from '#lib/base-path.ts';
import { getProgress, updateProgress } from './progress-store.ts';
import { getLinkedRoute, getRoute, setRoute } from './route.ts';
import { movePlace, nextStop, type Routes } from './stops.ts';

const stopAt = ({ pathname, hash }: Location | HTMLAnchorElement): string => withoutBase(pathname) + hash;

function moveTo(routes: Routes, url: string): void {
  updateProgress((progress) => movePlace(progress, routes[getRoute()], url));
}

/**
 * Acts on `?route=`, and removes it so that a reload or Back does not act on it again.
 * @param url the stop that is open
 */
export function followRouteLink(routes: Routes, url = stopAt(location)): void {
  const route = getLinkedRoute();
  if (!route) return;
  setRoute(route);
  moveTo(routes, url);
}

/** Steps and incidents share a page, so there is no `?route=` when the reader goes on from their place to the next. */
export function followPractice(routes: Routes): void {
  let from: string | undefined;
  // A step's button has already changed the URL when its click bubbles.
  addEventListener('click', () => (from = stopAt(location)), { capture: true });
  addEventListener('click', ({ target }) => {
    const progress = getProgress();
    const to = stopAt((target as Element).closest('a') ?? location);
    if (from === progress.last && to === nextStop(progress, routes[getRoute()], from)?.url) moveTo(routes, to);
  });
}
