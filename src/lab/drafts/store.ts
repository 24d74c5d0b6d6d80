import { withBase } from '#base-path.ts';
import { read, write } from '#reader/storage.ts';
import type { RunSpec } from '../runtime/run-spec.ts';
import { ifValid } from '../share/edit-spec.ts';

export interface Program {
  readonly title: string;
  readonly spec: RunSpec;
  /** The exercise or tutorial that the code is for, such as `exercise/NAME`. The lab's own programs have none. */
  readonly owner?: string | undefined;
}

export interface Draft extends Program {
  /** Its localStorage key. */
  readonly key: string;
  /** In Unix ms. */
  readonly savedAt: number;
}

const PREFIX = withBase('/lab-draft:').slice(1);
const VERSION = 1;

/** Drafts that storage refused. They stay available until the page closes. */
const unsaved = new Map<string, Draft>();

export const UNSAVED_WARNING = 'Your browser’s storage is full or blocked.';

export const hasUnsavedDrafts = (): boolean => unsaved.size > 0;

/** Whether storage still holds this version of the draft. */
export const isCurrent = ({ key, spec }: Draft): boolean => isSame(spec, readDraft(key)?.spec);

/** One owner's drafts, newest first. Unreadable drafts are skipped and left in storage. */
export function listDrafts(owner?: string): Draft[] {
  return [...new Set([...storedKeys(), ...unsaved.keys()])]
    .flatMap((key) => readDraft(key) ?? [])
    .filter((draft) => draft.owner === owner)
    .toSorted((a, b) => b.savedAt - a.savedAt);
}

/** Replaces `previous`, unless another tab has changed it. Otherwise adds a draft, if there is no identical one. */
export function saveDraft({ title, spec, owner }: Program, previous?: Draft, savedAt = Date.now()): Draft {
  const replaced =
    previous && isCurrent(previous)
      ? previous
      : listDrafts(owner).find((draft) => draft.title === title && isSame(spec, draft.spec));
  const key = replaced?.key ?? PREFIX + Math.random().toString(36).slice(2);
  const content = { title, savedAt, spec, owner };
  const draft = { key, ...content };
  if (write(key, JSON.stringify({ version: VERSION, ...content }))) unsaved.delete(key);
  else unsaved.set(key, draft);
  return draft;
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
    const { version, title, savedAt, spec, owner } = JSON.parse(read(key)!) as Draft & { version: unknown };
    const texts = [title, ...spec.files.map(({ source }) => source)];
    if (version !== VERSION || texts.some((text) => typeof text !== 'string')) return undefined;
    // Code that has grown too long to run must still open.
    return ifValid(spec) && { key, title, savedAt, spec, owner };
  } catch {
    return undefined;
  }
}

function storedKeys(): string[] {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(PREFIX));
  } catch {
    return []; // Storage is blocked.
  }
}

function isSame(a: RunSpec, b: RunSpec | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
