/** The reader's route through the course. Links choose it with `?route=`, which stays in the URL if storage fails. */
import { withBase } from '#lib/base-path.ts';
import { read, write } from './storage.ts';

export type Route = 'core' | 'full';

export const ROUTE_NAMES: Readonly<Record<Route, string>> = { core: 'Core path', full: 'Full course' };

const KEY = withBase('/route').slice(1);
const EVENTS = ['routechange', 'storage', 'pageshow'];

/** A choice that could not be stored. A figure link may remove it from the URL. */
let unsaved: Route | undefined;

export const parseRoute = (text: unknown): Route | undefined => (text === 'core' || text === 'full' ? text : undefined);

export const getLinkedRoute = (): Route | undefined => parseRoute(new URLSearchParams(location.search).get('route'));

/** Undefined until the reader has chosen one. */
export const getChosenRoute = (): Route | undefined => unsaved ?? getLinkedRoute() ?? parseRoute(read(KEY));

export const getRoute = (): Route => getChosenRoute() ?? 'full';

export function setRoute(route: Route): void {
  // URLSearchParams would re-encode the figures' state.
  const params = location.search
    .slice(1)
    .split('&')
    .filter((param) => param && !param.startsWith('route='));
  unsaved = write(KEY, route) ? undefined : route;
  if (unsaved) params.push(`route=${route}`);
  const url = new URL(location.href);
  url.search = params.join('&');
  history.replaceState(history.state, '', url);
  dispatchEvent(new Event('routechange'));
}

/** Calls the listener now and after each change. Returns an unsubscribe function. */
export function watchRoute(listener: () => void): () => void {
  for (const event of EVENTS) addEventListener(event, listener);
  listener();
  return () => {
    for (const event of EVENTS) removeEventListener(event, listener);
  };
}
