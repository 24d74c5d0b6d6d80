/** Places an open definition next to its term. Without JavaScript, CSS centres it in the window. */

/** Distance from the term and from the window's edges, in px. */
const GAP = 8;

function positionDefinition(): void {
  const definition = document.querySelector<HTMLElement>('.term-meaning:popover-open');
  if (!definition) return;
  const term = document.querySelector(`.term[popovertarget="${definition.id}"]`)!.getBoundingClientRect();
  const { width, height } = definition.getBoundingClientRect();
  const left = Math.min(term.left, document.documentElement.clientWidth - width - GAP);
  const fitsBelow = term.bottom + height + 2 * GAP <= innerHeight;
  const top = fitsBelow ? term.bottom + GAP : Math.max(term.top - height - GAP, GAP);
  definition.style.position = 'absolute';
  definition.style.inset = `${scrollY + top}px auto auto ${scrollX + left}px`;
}

// The toggle event can fire after the first paint, which would show the definition in the wrong place.
document.addEventListener('beforetoggle', () => requestAnimationFrame(positionDefinition), { capture: true });
window.addEventListener('resize', positionDefinition);
