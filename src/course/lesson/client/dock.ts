/** Brings a figure's live drawing to a phrase: beside the text if there is room, and otherwise below it. */

/** In px. */
const GAP = 16;
const MIN_SIDE_WIDTH = 340;
/** What a bottom dock leaves free for the phrase. */
const MIN_TEXT_HEIGHT = 110;
/** What it leaves free if shrinking the drawing a little is enough. */
const TEXT_HEIGHT = 170;
const MIN_SCALE = 0.85;

let current: { readonly view: HTMLElement; readonly phrase: HTMLElement; readonly stop: () => void } | undefined;

export function isDocked(figure: HTMLElement): boolean {
  return figure.contains(current?.view ?? null);
}

/** Docks the figure until the reader closes it, reaches the figure or leaves the phrase behind. */
export function openDock(figure: HTMLElement, phrase: HTMLElement): void {
  closeDock();
  const view = figure.querySelector<HTMLElement>('.card-view');
  if (!view) return;
  const slot = view.parentElement!;
  slot.style.height = `${slot.offsetHeight}px`;
  // The top layer escapes the sticky columns and containers around the figure.
  view.popover = 'manual';
  placeDock(view, figure, phrase);
  view.showPopover();
  shrinkToFit(view);
  uncover(view, phrase, paragraphBox(phrase).bottom);

  const listeners = new AbortController();
  const { signal } = listeners;
  const { innerWidth: width } = window;
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && closeDock(), { signal });
  addEventListener('beforeprint', closeDock, { signal });
  // A phone's toolbar changes the height on every scroll, which is no reason to close.
  addEventListener('resize', () => innerWidth !== width && closeDock(), { signal });
  document.addEventListener('focusin', ({ target }) => uncoverFocus(view, target as Element), { signal });
  view.querySelector('[data-dock-close]')!.addEventListener('click', closeDock, { signal });
  view.querySelector('[data-dock-leave]')!.addEventListener('click', () => goToFigure(figure), { signal });
  addEventListener('scroll', () => isNoLongerNeeded(view, phrase) && closeDock(), { signal, passive: true });
  current = { view, phrase, stop: () => listeners.abort() };
}

export function closeDock(): void {
  if (!current) return;
  const { view, phrase, stop } = current;
  current = undefined;
  stop();
  const hadFocus = view.contains(document.activeElement);
  view.popover = null;
  view.removeAttribute('data-dock');
  for (const element of [view, view.parentElement!]) element.removeAttribute('style');
  for (const property of ['padding-bottom', 'scroll-padding-bottom'])
    document.documentElement.style.removeProperty(property);
  if (hadFocus) phrase.focus({ preventScroll: true });
}

const paragraphBox = (phrase: HTMLElement): DOMRect => (phrase.closest('p, li, td') ?? phrase).getBoundingClientRect();

function placeDock(view: HTMLElement, figure: HTMLElement, phrase: HTMLElement): void {
  const { clientWidth } = document.documentElement;
  const textEnd = paragraphBox(phrase).right;
  const room = clientWidth - textEnd - 2 * GAP;
  const isBeside = room >= MIN_SIDE_WIDTH;
  // Keeping the figure's own width, where it fits, avoids laying the drawing out again.
  const width = Math.min(figure.offsetWidth, isBeside ? room : clientWidth);
  const left = isBeside ? textEnd + GAP + (room - width) / 2 : (clientWidth - width) / 2;
  view.dataset.dock = isBeside ? 'side' : 'bottom';
  view.style.setProperty('--dock-left', `${left}px`);
  view.style.setProperty('--dock-width', `${width}px`);
  view.style.setProperty('--dock-max-height', `calc(100dvh - ${isBeside ? 2 * GAP : MIN_TEXT_HEIGHT}px)`);
}

function shrinkToFit(view: HTMLElement): void {
  const excess = view.scrollHeight + TEXT_HEIGHT - innerHeight;
  if (view.dataset.dock !== 'bottom' || excess <= 0) return;
  const { offsetHeight } = view.querySelector<HTMLElement>('[data-stage]')!;
  const scale = Math.max(1 - excess / offsetHeight, MIN_SCALE);
  view.style.setProperty('--dock-scale', String(scale));
  view.style.setProperty('--dock-saving', `${(scale - 1) * offsetHeight}px`);
}

/** Scrolls an element out from under a bottom dock, and the text down to `textBottom` (px) if there is room. */
function uncover(view: HTMLElement, element: Element, textBottom = 0): void {
  if (view.dataset.dock !== 'bottom') return;
  const { style } = document.documentElement;
  // Lets the end of the page scroll clear of the dock.
  style.paddingBottom = style.scrollPaddingBottom = `${view.offsetHeight}px`;
  const { top, bottom } = element.getBoundingClientRect();
  const limit = view.getBoundingClientRect().top - GAP;
  const overlap = Math.max(bottom - limit, Math.min(textBottom - limit, top - GAP));
  if (overlap > 0) scrollBy({ top: Math.min(overlap, top), behavior: 'instant' });
}

function uncoverFocus(view: HTMLElement, element: Element): void {
  if (view.contains(element)) return;
  uncover(view, element);
  const [a, b] = [view.getBoundingClientRect(), element.getBoundingClientRect()];
  if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) closeDock();
}

function isNoLongerNeeded(view: HTMLElement, phrase: HTMLElement): boolean {
  // A bottom dock would cover the text that the reader has moved on to.
  if (view.dataset.dock === 'bottom' && paragraphBox(phrase).bottom < 0) return true;
  const { top, bottom } = view.parentElement!.getBoundingClientRect();
  const visible = Math.min(bottom, innerHeight) - Math.max(top, 0);
  const distance = phrase.getBoundingClientRect().top;
  const isPhraseOnScreen = distance >= 0 && distance < innerHeight;
  return (!isPhraseOnScreen && visible > 0) || visible >= bottom - top || Math.abs(distance) > 2 * innerHeight;
}

function goToFigure(figure: HTMLElement): void {
  closeDock();
  figure.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  figure.querySelector<HTMLElement>('[data-main]')?.focus({ preventScroll: true });
}
