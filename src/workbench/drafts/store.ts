import { withBase } from '#lib/base-path.ts';
import { listKeys, read, write } from '#progress/storage.ts';
import type { RunSpec } from '#engine/runtime/index.ts';
import { ifValid } from '../program/edit-spec.ts';

export interface Program {
  readonly title: string;
  readonly spec: RunSpec;
  /** The exercise or tutorial that the code is for, such as `exercise/NAME`. The lab's own programs have none. */
  readonly owner?: string | undefined;
  /** Identifies the owner's starter code that this was written from. Drafts from earlier releases have none. */
  readonly starterHash?: string | undefined;
}

export interface SavedProgram extends Program {
  /** In Unix ms. */
  readonly savedAt: number;
}

export interface Draft extends SavedProgram {
  /** Its localStorage key. */
  readonly key: string;
  /** Makes the next edit start a new draft instead of replacing this one. It is not stored. */
  readonly isKept?: boolean;
}

const PREFIX = withBase('/lab-draft:').slice(1);
const VERSION = 1;

/** Drafts that storage refused, each with the stored text that it is to replace. They last until the page closes. */
const unsaved = new Map<string, { readonly draft: Draft; readonly replaces: string | null }>();

/** Every keystroke lists the drafts, so each stored text is parsed once. */
const parsed = new Map<string, { readonly text: string | null; readonly draft: Draft | undefined }>();

export const hasUnsavedDrafts = (): boolean => unsaved.size > 0;

/** Whether the draft still exists, and no other tab has changed it. */
export function isCurrent({ key, spec }: Draft): boolean {
  return isSame(spec, readDraft(key)?.spec) && (!unsaved.has(key) || unsaved.get(key)!.replaces === read(key));
}

/** Newest first. Unreadable drafts are skipped and left in storage. */
export function listAllDrafts(): Draft[] {
  return [...new Set([...listKeys(PREFIX), ...unsaved.keys()])]
    .flatMap((key) => readDraft(key) ?? [])
    .toSorted((a, b) => b.savedAt - a.savedAt);
}

/** One owner's drafts, newest first. */
export const listDrafts = (owner?: string): Draft[] => listAllDrafts().filter((draft) => draft.owner === owner);

/** The draft that an editor last opened or saved, or else the newest. */
export function findLastDraft(owner?: string): Draft | undefined {
  const drafts = listDrafts(owner);
  return drafts.find(({ key }) => key === read(lastDraftKey(owner))) ?? drafts[0];
}

export function setLastDraft({ key, owner }: Draft): void {
  write(lastDraftKey(owner), key);
}

/**
 * Replaces `previous`, unless it is kept or another tab has changed it, in which case this adds a draft. If an identical
 * one exists, it is returned instead, and kept, because the reader has not chosen to edit it.
 */
export function saveDraft({ title, spec, owner, starterHash }: Program, previous?: Draft, savedAt = Date.now()): Draft {
  const editable = previous?.isKept ? undefined : previous;
  const replaced = editable && isCurrent(editable) ? editable : undefined;
  if (editable) unsaved.delete(editable.key);
  if (!replaced) {
    const twin = listDrafts(owner).find(
      (draft) => draft.title === title && draft.starterHash === starterHash && isSame(spec, draft.spec),
    );
    if (twin) return { ...twin, isKept: true };
  }
  const draft = { key: replaced?.key ?? createKey(), title, savedAt, spec, owner, starterHash };
  unsaved.set(draft.key, { draft, replaces: read(draft.key) });
  writeUnsaved();
  return draft;
}

/** Adds a draft without looking for an identical one. Returns false, and keeps nothing, if storage refuses it. */
export const addDraft = (program: SavedProgram): boolean => writeDraft({ ...program, key: createKey() });

/** The stored form of a draft, which the progress file uses too. */
export const toStored = ({ title, savedAt, spec, owner, starterHash }: SavedProgram): object => ({
  version: VERSION,
  title,
  savedAt,
  spec,
  owner,
  starterHash,
});

/** Validates an untrusted value in the stored form. */
export function fromStored(value: unknown): SavedProgram | undefined {
  try {
    const { version, title, savedAt, spec, owner, starterHash } = value as SavedProgram & { version: unknown };
    const texts = [title, owner ?? '', starterHash ?? '', ...spec.files.map(({ source }) => source)];
    if (version !== VERSION || !Number.isFinite(savedAt) || texts.some((text) => typeof text !== 'string'))
      return undefined;
    // Code that has grown too long to run must still open.
    return ifValid(spec) && { title, savedAt, spec, owner, starterHash };
  } catch {
    return undefined;
  }
}

/** Leaves the draft in storage if another tab has changed it, because the reader has not seen that code here. */
export function deleteDraft(draft: Draft): void {
  if (isCurrent(draft)) write(draft.key, null);
  if (read(lastDraftKey(draft.owner)) === draft.key) write(lastDraftKey(draft.owner), null);
  unsaved.delete(draft.key);
  writeUnsaved();
}

function writeUnsaved(): void {
  for (const [key, { draft, replaces }] of unsaved)
    if (read(key) === replaces && writeDraft(draft)) unsaved.delete(key);
}

function readDraft(key: string): Draft | undefined {
  if (unsaved.has(key)) return unsaved.get(key)!.draft;
  const text = read(key);
  if (parsed.get(key)?.text !== text) parsed.set(key, { text, draft: parseDraft(key, text) });
  return parsed.get(key)!.draft;
}

function parseDraft(key: string, text: string | null): Draft | undefined {
  try {
    const program = fromStored(JSON.parse(text!));
    return program && { key, ...program };
  } catch {
    return undefined;
  }
}

const lastDraftKey = (owner = 'lab'): string => withBase(`/last-draft:${owner}`).slice(1);

const createKey = (): string => PREFIX + Math.random().toString(36).slice(2);

const writeDraft = (draft: Draft): boolean => write(draft.key, JSON.stringify(toStored(draft)));

function isSame(a: RunSpec, b: RunSpec | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
