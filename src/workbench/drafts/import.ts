import { addDraft, listAllDrafts, type SavedProgram } from './store.ts';

export interface ImportCounts {
  readonly added: number;
  /** Added as another version of an exercise that already has code. Included in `added`. */
  readonly alternatives: number;
  /** Refused by storage. */
  readonly failed: number;
}

const contentOf = ({ owner, spec }: SavedProgram): string => JSON.stringify([owner, spec]);

/** Adds the programs that are not stored yet. Each exercise still opens with the code that it had. */
export function importDrafts(programs: readonly SavedProgram[]): ImportCounts {
  const existing = listAllDrafts();
  const known = new Set(existing.map(contentOf));
  const newest = new Map(existing.toReversed().map(({ owner, savedAt }) => [owner, savedAt]));
  const counts = { added: 0, alternatives: 0, failed: 0 };
  for (const program of programs) {
    if (known.has(contentOf(program))) continue;
    known.add(contentOf(program));
    const openedAt = program.owner === undefined ? undefined : newest.get(program.owner);
    // An exercise opens its newest draft.
    const draft =
      openedAt === undefined
        ? program
        : { ...program, title: 'Loaded from a file', savedAt: Math.min(program.savedAt, openedAt - 1) };
    if (addDraft(draft)) {
      counts.added += 1;
      if (draft !== program) counts.alternatives += 1;
    } else counts.failed += 1;
  }
  return counts;
}
