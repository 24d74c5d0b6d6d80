import type { Store } from '#lib/store.ts';
import { keepText, keptText } from '#ui/kept-text.ts';
import { isCurrent, listDrafts, saveDraft, watchDrafts, type Draft } from '#workbench/drafts/store.ts';
import type { WorkspaceState } from './state.ts';

const SESSION_KEY = 'lab';

/** The draft that this browser tab had before a reload, or else the newest one. */
export function findLastDraft(): Draft | undefined {
  const drafts = listDrafts();
  return drafts.find(({ key }) => key === keptText(SESSION_KEY)) ?? drafts[0];
}

/** Follows the drafts of other browser tabs. When one edits the open draft, this tab's version becomes a new draft. */
export function syncTabs(store: Store<WorkspaceState>, signal: AbortSignal): void {
  window.addEventListener('pagehide', () => keepText(SESSION_KEY, store.get().draft?.key), { signal });
  watchDrafts(({ key, newValue }) => {
    let { draft } = store.get();
    if (draft?.key === key && newValue !== null && !isCurrent(draft))
      draft = saveDraft(draft, undefined, draft.savedAt);
    store.set({ ...store.get(), draft, drafts: listDrafts() });
  }, signal);
}
