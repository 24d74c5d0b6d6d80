const HINT_MS = 2000;
/** The hint's height with its margins in drawing.css, in px. */
const HINT_HEIGHT = 40;

let shown: Animation | undefined;

export const hideHint = (): void => shown?.cancel();

/** Briefly shows a hint below a handle, or above it if it would overflow the drawing or the window. */
export function showHint(handle: Element, text: string): void {
  const drawing = handle.closest<HTMLElement>('.drawing')!;
  const [box, stage] = [handle.getBoundingClientRect(), drawing.getBoundingClientRect()];
  const limit = Math.min(stage.bottom, innerHeight);
  const top = box.bottom + HINT_HEIGHT <= limit ? box.bottom : Math.min(box.top, limit) - HINT_HEIGHT;
  // A docked drawing is scaled down.
  const scale = stage.width / drawing.offsetWidth;
  drawing.style.setProperty('--hint-x', `${(box.x + box.width / 2 - stage.x) / scale}px`);
  drawing.style.setProperty('--hint-y', `${(top - stage.y) / scale}px`);
  drawing.dataset.hint = text;
  hideHint();
  shown = drawing.animate({ opacity: [1, 1] }, { duration: HINT_MS, pseudoElement: '::after' });
}
