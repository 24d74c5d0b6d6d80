/** Keeps a page's text in `sessionStorage`, so that it survives a reload or Back. A new visit starts without it. */
import { isLinkText } from '#lib/link-envelope.ts';

/** A heading's anchor is the same visit, but link text in the fragment brings its own state. */
const withoutAnchor = (address: string): string =>
  address.replace(/#(.*)/, (hash, fragment: string) => (isLinkText(fragment) ? hash : ''));

const navigationType = (): string | undefined =>
  (performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming | undefined)?.type;

const isReturning = (): boolean => navigationType() === 'reload' || navigationType() === 'back_forward';

const LAST_VISIT_KEY = 'last-visit';

let visit: string | undefined;

/**
 * Returns the id of the visit that was reloaded, or ''. Chromium drops the history entry's state if the address changes
 * during a reload, so this goes by time instead: only the reloaded visit can have saved after the reload began.
 */
function reloadedVisit(): string {
  const [id = '', leftAt] = read(LAST_VISIT_KEY).split(' ');
  return navigationType() === 'reload' && Number(leftAt) >= performance.timeOrigin ? id : '';
}

/** Identifies this visit to the page. The history entry carries the id through a reload or Back. */
function visitId(): string {
  visit ??= (isReturning() && history.state?.visit) || reloadedVisit() || String(Math.random());
  return visit!;
}

function markHistoryEntry(): void {
  if (history.state?.visit !== visitId()) history.replaceState({ ...history.state, visit: visitId() }, '');
}

function isFromThisVisit(name: string): boolean {
  const owner = read(`${name}-visit`);
  // Earlier releases did not record the visit.
  return owner === '' ? isReturning() : owner === visitId();
}

function read(key: string): string {
  try {
    return sessionStorage.getItem(key) ?? '';
  } catch {
    return ''; // Storage is blocked.
  }
}

/** Returns the text that this visit kept under `name` before a reload, or before the reader left and pressed Back. */
export function keptText(name: string): string | undefined {
  const [, address = '', text] = /^(.*)\n([^]*)$/.exec(read(name)) ?? [];
  // Back may lead to another link than the last; a reload never does, though the address may have changed on the way.
  const isSameLink = navigationType() === 'reload' || withoutAnchor(address) === withoutAnchor(location.href);
  return isFromThisVisit(name) && isSameLink ? text : undefined;
}

/** Deletes a kept text, whichever visit it came from. */
export function forgetText(name: string): void {
  try {
    sessionStorage.removeItem(name);
    sessionStorage.removeItem(`${name}-visit`);
  } catch {
    // Storage is blocked, so there is nothing to delete.
  }
}

/** Saves a text for {@link keptText} now. Returns false if storage is blocked or full. */
export function keepText(name: string, text: string | undefined): boolean {
  // A visit with nothing to keep leaves an earlier visit's text for Back.
  if (text !== undefined || isFromThisVisit(name)) forgetText(name);
  if (text === undefined) return true;
  try {
    sessionStorage.setItem(LAST_VISIT_KEY, `${visitId()} ${Date.now()}`);
    sessionStorage.setItem(`${name}-visit`, visitId());
    sessionStorage.setItem(name, `${location.href}\n${text}`);
    return true;
  } catch {
    return false;
  }
}

/**
 * Calls `keep` whenever the page is left or hidden, because a phone can discard a background tab without `pagehide`.
 * @returns a function that stops this
 */
export function onLeave(keep: () => void): () => void {
  const listeners = new AbortController();
  const { signal } = listeners;
  window.addEventListener('pagehide', keep, { signal });
  document.addEventListener('visibilitychange', keep, { signal });
  // Following an anchor adds a history entry without a state.
  window.addEventListener('hashchange', markHistoryEntry, { signal });
  markHistoryEntry();
  return () => listeners.abort();
}

/**
 * Keeps a text for {@link keptText} when the reader leaves. Nothing is kept if storage is blocked or full.
 * @param getText returns undefined if there is nothing to keep
 * @returns a function that stops this
 */
export function keepOnLeave(name: string, getText: () => string | undefined): () => void {
  return onLeave(() => keepText(name, getText()));
}
