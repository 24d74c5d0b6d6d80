import type { RaceState } from './scenario.ts';

/** How far a worker has got with a job. A `refused` job is one whose ZREM returned 0. */
export type Progress = 'seen' | 'owned' | 'ran' | 'refused' | 'skipped' | 'repeated';

/** The jobs that a worker knows about, in the order in which it read them. */
export function holdings(state: RaceState, worker: number): ReadonlyMap<string, Progress> {
  const { turns } = state.race;
  const held = new Map<string, Progress>();
  for (const turn of turns.filter((each) => each.worker === worker)) {
    const { command, reply, runs } = turn;
    const isPending = state.isReplyPending && turn === turns.at(-1);
    if (command[0] === 'ZRANGEBYSCORE') for (const job of reply as string[]) held.set(job, 'seen');
    else if (reply !== 0) for (const job of runs) held.set(job, isPending ? 'owned' : 'ran');
    else if (isPending || state.isCheckPending) held.set(String(command[2]), 'refused');
    else held.set(String(command[2]), runs.length > 0 ? 'repeated' : 'skipped');
  }
  return held;
}
