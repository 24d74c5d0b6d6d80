/** Persists progress in localStorage, and reports when it cannot be saved or read. */
import { withBase } from '#lib/base-path.ts';
import { Store } from '#lib/store.ts';
import { hasProgress, EMPTY_PROGRESS, mergeProgress, type Progress } from './progress.ts';
import { parseProgress } from './progress-format.ts';
import { read, write } from './storage.ts';

/** Includes the base path (`x/progress`), because other sites on the host share the storage. */
const KEY = withBase('/progress').slice(1);
/** Holds a stored value that could not be parsed, so that it is never overwritten. */
const BACKUP_KEY = `${KEY}-unreadable`;

/** `pageshow` covers pages restored from the back/forward cache, which miss storage events. */
const EXTERNAL_EVENTS = ['storage', 'pageshow'];

/** Dozens of elements read progress on each change, so each stored value is parsed once. */
const parsed = new Map<string, { text: string; progress: Progress | undefined }>();
/** Progress that could not be saved. It lasts until the page is closed. */
const memory = new Store<{ readonly unsaved?: Progress | undefined }>({});

/** The current progress, including unsaved changes. */
export function getProgress(): Progress {
  // An older release may have backed up a format that this one can read.
  return (
    [memory.get().unsaved, load(KEY), load(BACKUP_KEY)].reduce((a, b) => (a && b ? mergeProgress(a, b) : (a ?? b))) ??
    EMPTY_PROGRESS
  );
}

/** Applies a change and saves it. Does not throw if saving fails; see {@link isUnsaved}. */
export function updateProgress(change: (progress: Progress) => Progress): void {
  const next = change(getProgress());
  const unsaved = backUpUnreadable() && write(KEY, JSON.stringify(next)) ? undefined : next;
  if (!unsaved && unreadableAt(BACKUP_KEY) === null) write(BACKUP_KEY, null);
  memory.set({ unsaved });
}

/** Whether closing the page would lose progress. */
export const isUnsaved = (): boolean => hasProgress(memory.get().unsaved ?? EMPTY_PROGRESS);

/** The stored value that could not be parsed, or null. */
export const getUnreadable = (): string | null => unreadableAt(BACKUP_KEY) ?? unreadableAt(KEY);

/** Deletes the value that {@link getUnreadable} returns. */
export function discardUnreadable(): void {
  write(unreadableAt(BACKUP_KEY) === null ? KEY : BACKUP_KEY, null);
  // Retry any unsaved progress.
  updateProgress((known) => known);
}

/** Calls the listener now and after each change, including changes in other tabs. Returns an unsubscribe function. */
export function watchProgress(listener: () => void): () => void {
  const unsubscribe = memory.subscribe(listener);
  for (const event of EXTERNAL_EVENTS) window.addEventListener(event, listener);
  listener();
  return () => {
    unsubscribe();
    for (const event of EXTERNAL_EVENTS) window.removeEventListener(event, listener);
  };
}

function load(key: string): Progress | undefined {
  const text = read(key);
  if (text === null) return undefined;
  if (parsed.get(key)?.text !== text) parsed.set(key, { text, progress: parseProgress(text).progress });
  return parsed.get(key)?.progress;
}

function unreadableAt(key: string): string | null {
  return load(key) ? null : read(key);
}

/** Moves an unreadable value to the backup key, if that is free. Returns whether the main key is safe to write. */
function backUpUnreadable(): boolean {
  const text = unreadableAt(KEY);
  return text === null || (unreadableAt(BACKUP_KEY) === null && write(BACKUP_KEY, text) && write(KEY, null));
}
