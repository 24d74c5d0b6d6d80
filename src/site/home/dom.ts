/** Shared by the home page's custom elements. */
import { withBase } from '#lib/base-path.ts';
import { getProgress, watchProgress } from '#progress/progress-store.ts';
import { getRoute, watchRoute } from '#progress/route.ts';
import type { Reader } from './next-step.ts';
import type { Link } from './track.ts';

/** Calls the listener now, and whenever the reader's progress or route changes. */
export function watchReader(listener: (reader: Reader) => void): void {
  const notify = (): void => listener({ progress: getProgress(), route: getRoute() });
  watchProgress(notify);
  watchRoute(notify);
}

export function setLink(anchor: HTMLAnchorElement, { label, url }: Link): void {
  anchor.textContent = label;
  anchor.href = withBase(url);
}
