import { isLinkText } from '#lib/link-envelope.ts';

/** A heading's anchor is the same visit, but link text in the fragment brings its own state. */
const withoutAnchor = (address: string): string =>
  address.replace(/#(.*)/, (hash, fragment: string) => (isLinkText(fragment) ? hash : ''));

/**
 * What a page had when the reader left it, for when they come back to it or load it again in the same tab; a new visit
 * finds nothing.
 * @param name of the page's own
 */
export function keptText(name: string): string | undefined {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const [, address = '', text] = /^(.*)\n([^]*)$/.exec(read(name)) ?? [];
  // Back may lead to another visit than the last; a reload never does, though the address may have changed on the way.
  const isThatVisit =
    visit?.type === 'reload' ||
    (visit?.type === 'back_forward' && withoutAnchor(address) === withoutAnchor(window.location.href));
  return isThatVisit ? text : undefined;
}

function read(name: string): string {
  try {
    return sessionStorage.getItem(name) ?? '';
  } catch {
    return ''; // blocked
  }
}

/** Keeps a text, or nothing, for {@link keptText}. Where storage is blocked or full, nothing is kept. */
export function keepText(name: string, text: string | undefined): void {
  try {
    sessionStorage.removeItem(name);
    if (text !== undefined) sessionStorage.setItem(name, `${window.location.href}\n${text}`);
  } catch {
    // The page cannot tell: the reader has left it.
  }
}
