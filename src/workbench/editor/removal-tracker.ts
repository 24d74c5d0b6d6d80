import type { Text, Transaction } from '@codemirror/state';

/** In characters, and about one line. Undoing less is ordinary editing. */
const MAX_UNDONE = 80;

/** Notices an edit that removes most of a file, and a series of undos that removes more than a line. */
export class RemovalTracker {
  #undos: { readonly before: Text; removed: number } | undefined;

  /** Call it for every edit. Returns the earlier text if it should be kept, at most once in a series of undos. */
  track(edit: Transaction): string | undefined {
    const isUndo = edit.isUserEvent('undo');
    const removal = (isUndo && this.#undos) || { before: edit.startState.doc, removed: 0 };
    this.#undos = isUndo ? removal : undefined;
    // Deleting a file's last character is ordinary editing too.
    const limit = Math.min(Math.max(removal.before.length / 2, 1), isUndo ? MAX_UNDONE : Infinity);
    if (removal.removed > limit) return undefined;
    edit.changes.iterChangedRanges((from, to) => (removal.removed += to - from));
    return removal.removed > limit ? removal.before.toString() : undefined;
  }
}
