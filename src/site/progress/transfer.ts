/** Downloads and imports everything that the reader has made. Loaded on demand. */
import { importDrafts, type ImportCounts } from '#workbench/drafts/import.ts';
import { migrateExerciseDraft } from '#workbench/drafts/migrate.ts';
import { findLastDraft, listAllDrafts } from '#workbench/drafts/store.ts';
import { EXERCISES } from '#practice/exercises/catalogue.ts';
import { addMisses, getMisses } from '#progress/misses.ts';
import { mergeProgress } from '#progress/progress.ts';
import { getProgress, updateProgress } from '#progress/progress-store.ts';
import { getChosenRoute, setRoute } from '#progress/route.ts';
import { download } from '#ui/download.ts';
import { count } from '#lib/words.ts';
import { formatFile, readFile, type Backup, type FileError } from './file-format.ts';
import { MAX_FILE_BYTES, MAX_FILE_SIZE } from './limit.ts';

const ERRORS: Record<FileError | 'too-much', string> = {
  encoding: 'That file is not UTF-8 or UTF-16 text. Load the original download, or save the file again as UTF-8.',
  invalid: 'That is not a progress file from this course, or it is damaged.',
  newer: 'That file is from a newer version of the course. Update the course, then load it again.',
  'too-large': `That file is larger than the ${MAX_FILE_SIZE} limit.`,
  'too-much': `Together with what you have here, that file would be over the ${MAX_FILE_SIZE} limit.`,
  unreadable: 'That file could not be read.',
};

export function createBackup(): Backup {
  for (const [name, { starter }] of EXERCISES) migrateExerciseDraft(`exercise/${name}`, starter);
  const drafts = listAllDrafts();
  const owners = new Set(drafts.map(({ owner }) => owner));
  const openKeys = new Set(Array.from(owners, (owner) => findLastDraft(owner)?.key));
  const open = drafts.flatMap(({ key }, index) => (openKeys.has(key) ? index : []));
  return { progress: getProgress(), route: getChosenRoute(), misses: getMisses(), drafts, open };
}

export function downloadProgress(): void {
  download('time-delay-priority.json', formatFile(createBackup()));
}

/** Merges a file into what is here, or changes nothing. Resolves with a message for the reader, and never rejects. */
export async function importProgress(file: Blob): Promise<string> {
  const { backup, error } = await readFile(file);
  if (error) return refuse(error);
  const current = createBackup();
  const progress = mergeProgress(current.progress, backup.progress);
  // Progress that storage refuses is kept in memory, so it could otherwise grow into a download that cannot be loaded.
  if (new Blob([formatFile({ ...current, progress })]).size > MAX_FILE_BYTES) return refuse('too-much');
  addMisses(backup.misses);
  if (backup.route && !current.route) setRoute(backup.route);
  updateProgress(() => progress);
  return describeImport(importDrafts(backup.drafts, backup.open));
}

const refuse = (error: keyof typeof ERRORS): string => `${ERRORS[error]} Your progress has not changed.`;

function describeImport({ added, alternatives, failed }: ImportCounts): string {
  return [
    added > 0 ? `Loaded the file, including ${count(added, 'program')}.` : 'Loaded the file.',
    alternatives > 0 && 'Where you already had code, it stays open, and the file’s version is listed beside it.',
    failed > 0 &&
      `${count(failed, 'program')} could not be saved because browser storage is full or blocked, so keep the file.`,
  ]
    .filter(Boolean)
    .join(' ');
}
