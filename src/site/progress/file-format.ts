/** The progress file. Version 3 is the stored progress plus the route, missed questions and drafts. */
import { decodeText } from '#lib/decode-text.ts';
import { fromStored, toStored, type SavedProgram } from '#workbench/drafts/store.ts';
import { PROGRESS_VERSION, type Progress } from '#progress/progress.ts';
import { isRecord, isStringArray, toProgress, type ProgressError } from '#progress/progress-format.ts';
import { parseRoute, type Route } from '#progress/route.ts';
import { MAX_FILE_BYTES } from './limit.ts';

const FILE_VERSION = 3;

export interface Backup {
  readonly progress: Progress;
  readonly route: Route | undefined;
  readonly misses: readonly string[];
  readonly drafts: readonly SavedProgram[];
  /** The indices in `drafts` of those that the editors had open. */
  readonly open: readonly number[];
}

export type FileError = ProgressError | 'too-large' | 'unreadable' | 'encoding';

export type ParsedFile =
  | { readonly backup: Backup; readonly error?: never }
  | { readonly backup?: never; readonly error: FileError };

/** Not indented, so that the file is no larger than what the browser stored. */
export function formatFile({ progress, route, misses, drafts, open }: Backup): string {
  return JSON.stringify({ ...progress, version: FILE_VERSION, route, misses, drafts: drafts.map(toStored), open });
}

/** Reads any released version, and never rejects. A file over {@link MAX_FILE_BYTES} is refused without being read. */
export async function readFile(file: Blob): Promise<ParsedFile> {
  if (file.size > MAX_FILE_BYTES) return { error: 'too-large' };
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return { error: 'unreadable' };
  const json = decodeText(new Uint8Array(bytes));
  if (json === undefined) return { error: 'encoding' };
  try {
    return toBackup(JSON.parse(json));
  } catch {
    return { error: 'invalid' };
  }
}

function toBackup(value: unknown): ParsedFile {
  const isCurrent = isRecord(value) && value['version'] === FILE_VERSION;
  const { progress, error } = toProgress(isCurrent ? { ...value, version: PROGRESS_VERSION } : value);
  if (error) return { error };
  const { route, misses = [], drafts: stored = [], open = [] }: Record<string, unknown> = isCurrent ? value : {};
  if (!isStringArray(misses) || !Array.isArray(stored) || !Array.isArray(open)) return { error: 'invalid' };
  const drafts = stored.flatMap((draft) => fromStored(draft) ?? []);
  // Loading only part of a file could make the reader think that the rest is safe to delete.
  if (drafts.length < stored.length) return { error: 'invalid' };
  return { backup: { progress, route: parseRoute(route), misses, drafts, open: open.filter(Number.isInteger) } };
}
