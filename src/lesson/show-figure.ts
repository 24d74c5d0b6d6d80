/** Handles Show phrases. If revealing the figure scrolls the phrase away, a button and browser Back both return to it. */
import type { ShowDetail } from '#ui/figure/use-figure-links.ts';

/** Space above a revealed figure, and below it for the return button, in px. */
const MARGIN = { top: 8, bottom: 64 };

/** The phrase to return to, and its distance from the top of the window in px. */
let bookmark: { phrase: HTMLElement; top: number } | undefined;

const returnButton = Object.assign(document.createElement('button'), {
  type: 'button',
  className: 'show-return',
  textContent: 'Return to the text',
});

// A reader who scrolls back no longer needs the button.
const phraseObserver = new IntersectionObserver(
  (entries) => {
    if (entries.some(({ intersectionRatio }) => intersectionRatio > 0.99)) returnButton.remove();
  },
  { threshold: 0.995 },
);

function isVisible(element: Element, afterScrolling = 0): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return top >= afterScrolling && bottom <= innerHeight + afterScrolling;
}

function revealFigure(figure: HTMLElement, phrase: HTMLElement): void {
  if (isVisible(figure.querySelector('[data-stage]') ?? figure)) return;
  const { top, bottom } = figure.getBoundingClientRect();
  const distance = Math.min(top - MARGIN.top, Math.max(bottom + MARGIN.bottom - innerHeight, 0));
  if (isVisible(phrase, distance)) return scrollBy({ top: distance });

  bookmark = { phrase, top: phrase.getBoundingClientRect().top };
  history.replaceState('phrase', '');
  history.pushState('figure', '');
  // The figure's animation would be over before a smooth scroll arrived.
  scrollBy({ top: distance, behavior: 'instant' });
  // Next to the figure in the tab order, but outside React's tree.
  (figure.closest('astro-island') ?? figure).after(returnButton);
  returnButton.focus({ preventScroll: true });
  phraseObserver.disconnect();
  phraseObserver.observe(phrase);
}

function returnToPhrase(): void {
  if (!bookmark) return;
  const { phrase, top } = bookmark;
  bookmark = undefined;
  returnButton.remove();
  // Wait for the browser's own scroll restoration, which is wrong if the figure's height has changed.
  requestAnimationFrame(() => {
    scrollBy({ top: phrase.getBoundingClientRect().top - top, behavior: 'instant' });
    phrase.focus({ preventScroll: true });
  });
}

returnButton.addEventListener('click', () => (history.state === 'figure' ? history.back() : returnToPhrase()));
window.addEventListener('popstate', ({ state }) => {
  if (state === 'phrase') returnToPhrase();
});

document.addEventListener('click', (event) => {
  const phrase = (event.target as Element).closest<HTMLAnchorElement>('a[data-figure-to-show]');
  if (!phrase || event.metaKey || event.ctrlKey || event.shiftKey) return;
  const { figureToShow = '', state = '' } = phrase.dataset;
  const figure = document.getElementById(figureToShow);
  if (!figure) return;
  event.preventDefault();
  // A figure that has not hydrated yet will read its state from the URL.
  history.replaceState(history.state, '', phrase.href);
  const detail: ShowDetail = { figure: figureToShow, state };
  document.dispatchEvent(new CustomEvent('show-figure', { detail }));
  revealFigure(figure, phrase);
});
