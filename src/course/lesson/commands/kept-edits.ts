/** Keeps the edits to each block of commands through a reload or Back, whether or not the block has hydrated. */
import { keepOnLeave, keptText } from '#ui/kept-text.ts';

export interface Edits {
  /** The editor's text. Undefined if it is the lesson's own. */
  readonly text?: string | undefined;
  /** The texts behind “Restore text”. */
  readonly replaced: readonly string[];
}

/** The latest edits to each block of this page. Undefined if a block has none. */
export const editsByBlock = new Map<Element, Edits | undefined>();

/** Returns undefined if the saved text is missing or damaged. */
export function readEdits(saved = ''): Edits | undefined {
  try {
    const { text, replaced } = JSON.parse(saved) as Edits;
    const isWhole = typeof (text ?? '') === 'string' && replaced.every((one) => typeof one === 'string');
    return isWhole ? { text, replaced } : undefined;
  } catch {
    return undefined;
  }
}

/** Reads every block's edits, and saves them when the reader leaves. Only the first call does anything. */
export function keepEdits(): void {
  let position = 0;
  for (const block of document.querySelectorAll<HTMLElement>('.redis-block')) {
    const name = `commands:${location.pathname}:${block.dataset.name ?? position++}`;
    if (editsByBlock.has(block)) continue;
    const edits = readEdits(keptText(name));
    editsByBlock.set(block, edits);
    keepOnLeave(name, () => JSON.stringify(editsByBlock.get(block)));
    // A reload closes “Going deeper”, which would hide the reader's text.
    if (edits) block.closest('details')?.setAttribute('open', '');
  }
}
