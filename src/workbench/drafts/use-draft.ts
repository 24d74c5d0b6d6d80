import { useState, useSyncExternalStore } from 'react';
import type { ProgramFile } from '#engine/runtime/index.ts';
import { FileDraft, type FileDraftState } from './file-draft.ts';

export interface OpenDraft extends FileDraftState {
  readonly store: FileDraft;
}

/** The reader's file for an exercise or tutorial. The arguments must not change. */
export function useDraft(owner: string, starter: ProgramFile): OpenDraft {
  const [store] = useState(() => new FileDraft(owner, starter));
  return { ...useSyncExternalStore(store.subscribe, store.getState, store.getState), store };
}
