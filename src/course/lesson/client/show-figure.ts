/** Handles Show phrases. The phrase stays on screen, and the drawing comes to it. */
import type { ShowDetail } from '#ui/figure/use-figure-links.ts';
import { closeDock, isDocked, openDock } from './dock.ts';
import { hydrateNow } from './hydrate.ts';

/** Space around a revealed drawing, in px. */
const MARGIN = 8;

/** How much of the window the header will cover after scrolling this far. Scrolling up brings it back. */
function headerHeight(afterScrolling: number): number {
  const { height = 0, bottom = 0 } = document.querySelector('.masthead')?.getBoundingClientRect() ?? {};
  if (afterScrolling === 0) return Math.max(bottom, 0);
  return afterScrolling < 0 ? height : 0;
}

function isVisible(element: Element, afterScrolling = 0): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return top >= afterScrolling + headerHeight(afterScrolling) && bottom <= innerHeight + afterScrolling;
}

/** Scrolls a little if that puts both on screen, and docks the drawing otherwise. */
function revealFigure(figure: HTMLElement, phrase: HTMLElement): void {
  if (isDocked(figure)) return openDock(figure, phrase);
  closeDock();
  figure.closest('details')?.setAttribute('open', '');
  const view = figure.querySelector('.card-view') ?? figure;
  if (isVisible(view)) return;
  const { top, bottom } = view.getBoundingClientRect();
  const distance =
    top < headerHeight(0) ? top - MARGIN - headerHeight(-1) : Math.min(top - MARGIN, bottom + MARGIN - innerHeight);
  if (isVisible(phrase, distance) && isVisible(view, distance)) scrollBy({ top: distance });
  else openDock(figure, phrase);
}

document.addEventListener('click', (event) => {
  const phrase = (event.target as Element).closest<HTMLAnchorElement>('a[data-figure-to-show]');
  if (!phrase || event.metaKey || event.ctrlKey || event.shiftKey) return;
  const { figureToShow = '', state = '' } = phrase.dataset;
  const figure = document.getElementById(figureToShow);
  if (!figure) return;
  event.preventDefault();
  // A figure that has not hydrated yet will read its state from the URL, and must know that it is not a link's.
  phrase.dataset.clicked = '';
  history.replaceState(history.state, '', phrase.href);
  revealFigure(figure, phrase);
  hydrateNow(figure);
  const detail: ShowDetail = { figure: figureToShow, state };
  document.dispatchEvent(new CustomEvent('show-figure', { detail }));
});
