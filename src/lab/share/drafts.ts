import { withBase } from '#base-path.ts';
import { read, write } from '#reader/storage.ts';
import type { RunSpec } from '../runtime/run-spec.ts';
import { ifValid } from './edit-spec.ts';

export interface Program {
  readonly title: string;
  readonly spec: RunSpec;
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

export const hasUnsavedDrafts = (): boolean => unsaved.size > 0;

/** Whether storage still holds this version of the draft. */
export const isCurrent = ({ key, spec }: Draft): boolean => isSame(spec, readDraft(key)?.spec);

/** Newest first. Unreadable drafts are skipped and left in storage. */
export function listDrafts(): Draft[] {
  return [...new Set([...storedKeys(), ...unsaved.keys()])]
    .flatMap((key) => readDraft(key) ?? [])
    .toSorted((a, b) => b.savedAt - a.savedAt);
}

/** Replaces `previous`, unless another tab has changed it. Otherwise adds a draft, if there is no identical one. */
export function saveDraft({ title, spec }: Program, previous?: Draft, savedAt = Date.now()): Draft {
  const replaced =
    previous && isCurrent(previous)
      ? previous
      : listDrafts().find((draft) => draft.title === title && isSame(spec, draft.spec));
  const key = replaced?.key ?? PREFIX + Math.random().toString(36).slice(2);
  const content = { title, savedAt, spec };
  const draft = { key, ...content };
  if (write(key, JSON.stringify({ version: VERSION, ...content }))) unsaved.delete(key);
  else unsaved.set(key, draft);
  return draft;
}

export function deleteDraft({ key }: Draft): void {
  unsaved.delete(key);
  write(key, null);
}

function readDraft(key: string): Draft | undefined {
  if (unsaved.has(key)) return unsaved.get(key);
  try {
    const { version, title, savedAt, spec } = JSON.parse(read(key)!) as Draft & { version: unknown };
    const texts = [title, ...spec.files.map(({ source }) => source)];
    if (version !== VERSION || texts.some((text) => typeof text !== 'string')) return undefined;
    // Code that has grown too long to run must still open.
    return ifValid(spec) && { key, title, savedAt, spec };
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
