import { addDraft, findLastDraft, listAllDrafts, setLastDraft, type SavedProgram } from './store.ts';

export interface ImportCounts {
  readonly added: number;
  /** Added as another version of an exercise that already has code. Included in `added`. */
  readonly alternatives: number;
  /** Refused by storage. */
  readonly failed: number;
}

const contentOf = ({ owner, spec }: SavedProgram): string => JSON.stringify([owner, spec]);

/**
 * Adds the programs that are not stored yet. Each editor still opens with the code that it had.
 * @param open the indices of the programs to open in editors that had no code
 */
export function importDrafts(programs: readonly SavedProgram[], open: readonly number[] = []): ImportCounts {
  const existing = listAllDrafts();
  const known = new Set(existing.map(contentOf));
  const owners = new Set(existing.map(({ owner }) => owner));
  for (const owner of owners) setLastDraft(findLastDraft(owner)!);
  const counts = { added: 0, alternatives: 0, failed: 0 };
  for (const program of programs) {
    if (known.has(contentOf(program))) continue;
    known.add(contentOf(program));
    if (addDraft(program)) {
      counts.added += 1;
      if (program.owner !== undefined && owners.has(program.owner)) counts.alternatives += 1;
    } else counts.failed += 1;
  }
  const chosen = new Set(Array.from(new Set(open), (index) => programs[index] && contentOf(programs[index])));
  for (const draft of listAllDrafts())
    if (!owners.has(draft.owner) && chosen.has(contentOf(draft))) setLastDraft(draft);
  return counts;
}
