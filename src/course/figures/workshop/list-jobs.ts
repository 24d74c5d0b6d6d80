import { fireTime, MAIL, unpackPrioritized } from '#engine/queue/index.ts';
import type { KeyView } from '#engine/replay/index.ts';
import type { JobState } from '#ui/drawing/cast/index.ts';
import type { Tone } from '#ui/drawing/index.ts';
import { displayName, dueLabel, jobsOf, PARTS, type Part, type WorkshopState } from './queue.ts';

export interface DrawnJob {
  /** The job's id, made unique, because a typed command can put one id in several places. */
  readonly member: string;
  readonly name: string;
  readonly part: Part;
  /** The next job to leave its key has rank 0, as does the latest to finish. */
  readonly rank: number;
  readonly state: JobState;
  /** Its due time or its priority. */
  readonly detail?: { readonly text: string; readonly tone: Tone };
}

/** Lists every job in the queue, key by key. */
export function listJobs(keys: KeyView, { now, lastFailed }: WorkshopState): DrawnJob[] {
  const used = new Set<string>();
  const hasWaiting = jobsOf(keys, 'wait').length > 0;

  function describe(part: Part, id: string, rank: number, score: number): Pick<DrawnJob, 'state' | 'detail'> {
    if (part === 'delayed') {
      const state = fireTime(score) <= now ? 'ready' : id === lastFailed ? 'late' : 'waiting';
      return { state, detail: { text: dueLabel(fireTime(score), now), tone: 'due' } };
    }
    if (part === 'wait')
      return { state: rank === 0 ? 'ready' : 'waiting', detail: { text: 'no priority', tone: 'muted' } };
    if (part === 'prioritized') {
      const state = rank === 0 && !hasWaiting ? 'ready' : 'waiting';
      return { state, detail: { text: `priority ${unpackPrioritized(score).tier}`, tone: 'priority' } };
    }
    return { state: ({ active: 'ready', completed: 'finished', failed: 'lost' } as const)[part] };
  }

  return PARTS.flatMap((part) => {
    const ids = jobsOf(keys, part);
    const scored = part === 'delayed' || part === 'prioritized' ? keys.sortedSet(MAIL[part]) : undefined;
    return (scored || part === 'active' ? ids : ids.toReversed()).map((id, rank) => {
      let member = id;
      while (used.has(member)) member += ' copy';
      used.add(member);
      return { member, name: displayName(id), part, rank, ...describe(part, id, rank, scored?.[rank]?.score ?? 0) };
    });
  });
}

export const countIn = (jobs: readonly DrawnJob[], part: Part): number =>
  jobs.filter((job) => job.part === part).length;
