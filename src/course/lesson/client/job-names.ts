/** Highlights a job's cards while the pointer is over its name in the prose. */

const NAMES = '.sl-markdown-content :is(p, li) > code, .sl-markdown-content .show > code';

function findCards(name: string | null): HTMLElement[] {
  // A bare number in the prose is far more often a score or a reply than a job's id.
  if (!name || !/[a-z]/i.test(name)) return [];
  return [...document.querySelectorAll<HTMLElement>('[data-stage] [data-job]')].filter(
    (card) => card.dataset.job === name,
  );
}

export function linkJobNames(): void {
  let highlighted: HTMLElement[] = [];
  function highlight(name: string | null): void {
    for (const card of highlighted) delete card.dataset.highlight;
    highlighted = findCards(name);
    for (const card of highlighted) card.dataset.highlight = '';
  }
  document.addEventListener('pointerover', ({ target }) =>
    highlight((target as Element).closest(NAMES)?.textContent ?? null),
  );
  // A phrase changes the drawing, after which a highlighted card may show another job.
  document.addEventListener('show-figure', () => highlight(null));
}
