/** Islands normally hydrate when they scroll into view. These are the two cases that cannot wait for that. */

type Directive = (load: () => Promise<() => Promise<void>>) => Promise<void>;
type Island = HTMLElement & { start: () => Promise<void> };

const directives = ((window as { Astro?: Record<string, Directive> }).Astro ??= {});
directives.now = async (load) => (await load())();

/** Hydrates the island around an element, if it has not started yet. */
export function hydrateNow(element: Element): void {
  const island = element.closest<Island>('astro-island[ssr][client=visible]');
  island?.setAttribute('client', 'now');
  void island?.start();
}

function hydrateShown(): void {
  for (const part of document.querySelectorAll('astro-island[ssr] > :first-child'))
    if (!part.closest('details:not([open])')) hydrateNow(part);
}

/** Tab skips disabled controls, so a reader who uses it needs every figure to be ready. */
export function hydrateForKeyboard(): void {
  document.addEventListener('keydown', ({ key }) => {
    if (key !== 'Tab') return;
    hydrateShown();
    document.addEventListener('toggle', hydrateShown, { capture: true, once: true });
  });
}
