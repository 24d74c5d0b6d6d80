import { findChange } from './text-change.ts';

/** What an editor knows about an edit, beyond the new text. */
export interface EditDetails {
  /** How many characters were deleted or overwritten. Defaults to the length of the part that changed. */
  readonly removed?: number | undefined;
  readonly isUndo?: boolean;
}

/** In characters, and about one line. Undoing less is ordinary editing. */
const MAX_UNDONE = 80;

/** Notices an edit that removes most of a file, and a series of undos that removes more than a line. */
export class RemovalTracker {
  #undos: { readonly before: string; after: string; removed: number } | undefined;

  /** Call it for every edit. Returns the earlier text if it should be kept, at most once in a series of undos. */
  track(before: string, after: string, { removed, isUndo }: EditDetails = {}): string | undefined {
    const removal = isUndo && this.#undos?.after === before ? this.#undos : { before, after, removed: 0 };
    removal.after = after;
    this.#undos = isUndo ? removal : undefined;
    // Deleting a file's last character is ordinary editing too.
    const limit = Math.min(Math.max(removal.before.length / 2, 1), isUndo ? MAX_UNDONE : Infinity);
    if (removal.removed > limit) return undefined;
    removal.removed += removed ?? findChange(before, after).removed.length;
    return removal.removed > limit ? removal.before : undefined;
  }
}
