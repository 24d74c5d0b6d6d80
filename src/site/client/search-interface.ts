// @ts-expect-error: the package has no types
import { PagefindUI } from '@pagefind/default-ui';
import { withBase } from '#base-path.ts';
import styles from '../styles/search-interface.css?url';

/** Mounts Pagefind's search UI. The index loads on the first keystroke. */
export function mount(element: Element): PagefindUI {
  document.head.append(Object.assign(document.createElement('link'), { rel: 'stylesheet', href: styles }));
  const search = new PagefindUI({
    element,
    bundlePath: withBase('/pagefind/'),
    showImages: false,
    showSubResults: true,
  });
  element.querySelector('input')?.setAttribute('aria-label', 'Search the course'); // Pagefind only sets a title
  return search;
}
