/** Hides the header on scrolling down and brings it back on scrolling up, and opens each menu at the current page. */

/** A smaller movement, in px, is not a change of direction. */
const MIN_SCROLL = 8;
/** Everything that sticks to the top of the window. */
const STICKY = '[data-sticky], .playground-cli';
/** What the reader is using. The workshop needs the whole of a phone's screen, and so does a figure with Options open. */
const IN_USE = 'main :focus-visible, .workshop-task, .figure:has(> .card-options:not([hidden])) [data-stage]';

const header = document.querySelector<HTMLElement>('.masthead')!;
let lastY = scrollY;

/** Whether the header would cover something that the reader is using. */
function isInTheWay(): boolean {
  const height = header.offsetHeight;
  const used = [...document.querySelectorAll(IN_USE)].map((element) => element.getBoundingClientRect());
  if (used.some(({ top, bottom }) => top < height && bottom > 0)) return true;
  // A drawing docked at the bottom can leave room for only a few lines of text.
  if (document.querySelector('[data-dock]')) return true;
  return [...document.querySelectorAll(STICKY)].some((element) => {
    const offset = parseFloat(getComputedStyle(element).top);
    return offset < height && Math.abs(element.getBoundingClientRect().top - offset) < 1;
  });
}

addEventListener('scroll', () => {
  const isAtTop = scrollY <= header.offsetHeight;
  if (!isAtTop && Math.abs(scrollY - lastY) < MIN_SCROLL) return;
  header.toggleAttribute('data-away', !isAtTop && (scrollY > lastY || isInTheWay()));
  lastY = scrollY;
});

for (const menu of header.querySelectorAll<HTMLElement>('[popover]')) {
  menu.addEventListener('toggle', () => {
    const current = menu.querySelector<HTMLElement>('[aria-current]');
    if (!current || !menu.matches(':popover-open')) return;
    current.focus({ preventScroll: true });
    menu.scrollTop = current.offsetTop - menu.clientHeight / 3;
  });
  // A link to a section does not load a new page, so the menu would stay open.
  menu.addEventListener('click', ({ target }) => {
    if (target instanceof Element && target.closest('a')) menu.hidePopover();
  });
}
