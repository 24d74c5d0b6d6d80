import { hasLostRun, type Creation } from '../../scenarios/declare-digest.ts';

/** A job's creation, and what has become of the job since. */
export interface Row extends Creation {
  /** Its index in the history. */
  readonly index: number;
  readonly fate: 'pending' | 'replaced' | 'lost' | 'taken';
}

/** Up to `limit` rows, oldest first. Routine rows give way to pending and lost jobs. @param pending their slots */
export function rowsOf(history: readonly Creation[], pending: readonly number[], limit: number): Row[] {
  const rows = history.map((entry, index): Row => {
    const later = history.slice(index + 1);
    const remover = later.find(({ replaced }) => replaced === entry.slot);
    if (remover) return { ...entry, index, fate: hasLostRun(remover) ? 'lost' : 'replaced' };
    const isPending = pending.includes(entry.slot) && !later.some(({ slot }) => slot === entry.slot);
    return { ...entry, index, fate: isPending ? 'pending' : 'taken' };
  });
  const older = rows.slice(0, -limit).filter(({ fate }) => fate === 'pending');
  const kept = [...older, ...rows.slice(-limit)];
  while (kept.length > limit) {
    const routine = kept.findIndex(({ fate }) => fate !== 'pending');
    kept.splice(Math.max(routine, 0), 1);
  }
  return kept;
}
