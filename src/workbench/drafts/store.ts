import { withBase } from '#lib/base-path.ts';
import { listKeys, read, write } from '#progress/storage.ts';
import type { RunSpec } from '#engine/runtime/index.ts';
import { ifValid } from '../program/edit-spec.ts';

export interface Program {
  readonly title: string;
  readonly spec: RunSpec;
  /** The exercise or tutorial that the code is for, such as `exercise/NAME`. The lab's own programs have none. */
  readonly owner?: string | undefined;
}

export interface SavedProgram extends Program {
  /** In Unix ms. */
  readonly savedAt: number;
}

export interface Draft extends SavedProgram {
  /** Its localStorage key. */
  readonly key: string;
}

const PREFIX = withBase('/lab-draft:').slice(1);
const VERSION = 1;

/** Drafts that storage refused. They stay available until the page closes. */
const unsaved = new Map<string, Draft>();

export const UNSAVED_WARNING = 'Your browser’s storage is full or blocked.';

export const hasUnsavedDrafts = (): boolean => unsaved.size > 0;

/** Whether storage still holds this version of the draft. */
export const isCurrent = ({ key, spec }: Draft): boolean => isSame(spec, readDraft(key)?.spec);

/** Newest first. Unreadable drafts are skipped and left in storage. */
export function listAllDrafts(): Draft[] {
  return [...new Set([...listKeys(PREFIX), ...unsaved.keys()])]
    .flatMap((key) => readDraft(key) ?? [])
    .toSorted((a, b) => b.savedAt - a.savedAt);
}

/** One owner's drafts, newest first. */
export const listDrafts = (owner?: string): Draft[] => listAllDrafts().filter((draft) => draft.owner === owner);

/** Replaces `previous`, unless another tab has changed it. Otherwise adds a draft, if there is no identical one. */
export function saveDraft({ title, spec, owner }: Program, previous?: Draft, savedAt = Date.now()): Draft {
  const replaced =
    previous && isCurrent(previous)
      ? previous
      : listDrafts(owner).find((draft) => draft.title === title && isSame(spec, draft.spec));
  const draft = { key: replaced?.key ?? createKey(), title, savedAt, spec, owner };
  if (writeDraft(draft)) unsaved.delete(draft.key);
  else unsaved.set(draft.key, draft);
  return draft;
}

/** Adds a draft without looking for an identical one. Returns false, and keeps nothing, if storage refuses it. */
export const addDraft = (program: SavedProgram): boolean => writeDraft({ ...program, key: createKey() });

/** The stored form of a draft, which the progress file uses too. */
export const toStored = ({ title, savedAt, spec, owner }: SavedProgram): object => ({
  version: VERSION,
  title,
  savedAt,
  spec,
  owner,
});

/** Validates an untrusted value in the stored form. */
export function fromStored(value: unknown): SavedProgram | undefined {
  try {
    const { version, title, savedAt, spec, owner } = value as SavedProgram & { version: unknown };
    const texts = [title, owner ?? '', ...spec.files.map(({ source }) => source)];
    if (version !== VERSION || !Number.isFinite(savedAt) || texts.some((text) => typeof text !== 'string'))
      return undefined;
    // Code that has grown too long to run must still open.
    return ifValid(spec) && { title, savedAt, spec, owner };
  } catch {
    return undefined;
  }
}

export function deleteDraft({ key }: Draft): void {
  unsaved.delete(key);
  write(key, null);
}

/** Reports changes made in other tabs, and asks before the reader leaves unsaved drafts behind. */
export function watchDrafts(onChange: (event: StorageEvent) => void, signal: AbortSignal): void {
  window.addEventListener('storage', onChange, { signal });
  window.addEventListener(
    'beforeunload',
    (event) => {
      if (hasUnsavedDrafts()) event.preventDefault();
    },
    { signal },
  );
}

/** The label of a draft in a list of several. */
export function describeDraft({ title, savedAt }: Draft): string {
  return `${title} · ${new Date(savedAt).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })}`;
}

function readDraft(key: string): Draft | undefined {
  if (unsaved.has(key)) return unsaved.get(key);
  try {
    const program = fromStored(JSON.parse(read(key)!));
    return program && { key, ...program };
  } catch {
    return undefined;
  }
}

const createKey = (): string => PREFIX + Math.random().toString(36).slice(2);

const writeDraft = (draft: Draft): boolean => write(draft.key, JSON.stringify(toStored(draft)));

function isSame(a: RunSpec, b: RunSpec | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
