import { withBase } from '#lib/base-path.ts';
import { read, write } from '#progress/storage.ts';
import { DEFAULT_SETTINGS, type ProgramFile } from '#engine/runtime/index.ts';
import { hasUnsavedDrafts, saveDraft } from './store.ts';

/** Earlier releases stored an exercise's text under a key of its own. That key stays until the copy is safe. */
export function migrateExerciseDraft(owner: string, starter: ProgramFile): void {
  if (!owner.startsWith('exercise/')) return;
  const key = withBase(`/${owner.replace('/', '-')}`).slice(1);
  const source = read(key);
  if (source === null) return;
  if (source !== starter.source)
    saveDraft({ title: 'Your code', owner, spec: { ...DEFAULT_SETTINGS, files: [{ ...starter, source }] } });
  if (!hasUnsavedDrafts()) write(key, null);
}
