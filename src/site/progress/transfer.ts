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
  // Pressing “Start the course” sets a route and a place, but a reader who has done nothing since wants the file's.
  const isFresh =
    current.drafts.length === 0 &&
    Object.values(current.progress.pages).every(({ read, right, goals }) => !read && right.length + goals.length === 0);
  const [first, second] = isFresh ? [backup, current] : [current, backup];
  const progress = mergeProgress(first.progress, second.progress);
  const route = first.route ?? second.route;
  // Progress that storage refuses is kept in memory, so it could otherwise grow into a download that cannot be loaded.
  if (new Blob([formatFile({ ...current, progress })]).size > MAX_FILE_BYTES) return refuse('too-much');
  addMisses(backup.misses);
  if (route) setRoute(route);
  updateProgress(() => progress);
  const isElsewhere = (backup.route ?? route) !== route || (backup.progress.last ?? progress.last) !== progress.last;
  return describeImport(importDrafts(backup.drafts, backup.open), isElsewhere);
}

const refuse = (error: keyof typeof ERRORS): string => `${ERRORS[error]} Your progress has not changed.`;

/** @param isElsewhere whether the file's route or place differs from the one that was kept */
function describeImport({ added, alternatives, failed }: ImportCounts, isElsewhere: boolean): string {
  return [
    added > 0 ? `Loaded the file, including ${count(added, 'program')}.` : 'Loaded the file.',
    isElsewhere && 'You had already started here, so your route and your place in it are unchanged.',
    alternatives > 0 && 'Where you already had code, it stays open, and the file’s version is listed beside it.',
    failed > 0 &&
      `${count(failed, 'program')} could not be saved because browser storage is full or blocked, so keep the file.`,
  ]
    .filter(Boolean)
    .join(' ');
}
