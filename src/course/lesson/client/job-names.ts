/** Makes job names in the prose look like their cards, and highlights the cards while the pointer is over a name. */

const NAMES = '.sl-markdown-content :is(p, li) > code, .sl-markdown-content .show > code';

function findCards(name: string | null): HTMLElement[] {
  // A bare number in the prose is far more often a score or a reply than a job's id.
  if (!name || !/[a-z]/i.test(name)) return [];
  return [...document.querySelectorAll<HTMLElement>('[data-stage] .job')].filter(
    (card) => card.firstElementChild?.textContent === name,
  );
}

export function linkJobNames(): void {
  const tones = new Map<string | null, string | undefined>();
  for (const card of document.querySelectorAll<HTMLElement>('[data-stage] [data-member] .job')) {
    const name = card.firstElementChild!.textContent;
    if (!tones.has(name) && /[a-z]/i.test(name)) tones.set(name, card.dataset.tone);
  }
  for (const code of document.querySelectorAll<HTMLElement>(NAMES)) {
    const tone = tones.get(code.textContent);
    // Islands own their markup.
    if (tone && !code.closest('astro-island')) Object.assign(code.dataset, { jobName: '', tone });
  }

  let highlighted: HTMLElement[] = [];
  document.addEventListener('pointerover', ({ target }) => {
    for (const card of highlighted) delete card.dataset.highlight;
    highlighted = findCards((target as Element).closest(NAMES)?.textContent ?? null);
    for (const card of highlighted) card.dataset.highlight = '';
  });
}
