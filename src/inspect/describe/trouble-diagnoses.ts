import type { Diagnosis } from '../diagnosis.ts';
import { dueAt, type ExaminedKey } from './element-checks.ts';
import { formatDue, listJobs } from './phrases.ts';
import type { PasteContext } from '../subject.ts';
import { TROUBLES, type Trouble, type TroubleName } from './troubles.ts';

export interface CheckedKey {
  readonly key: ExaminedKey;
  /** The indices of the affected elements. */
  readonly troubles: ReadonlyMap<TroubleName, readonly number[]>;
}

/** An innocent explanation that the paste leaves open. It replaces the trouble’s predicate and lowers its severity. */
interface Doubt {
  readonly predicate: string;
  readonly reason: string;
}

type FindDoubt = (key: ExaminedKey, id: string, context: PasteContext) => Doubt | undefined;

const doubtLateness: FindDoubt = ({ source }, _, { clock }) => {
  if (clock && clock.readAt < source.listedAt) return undefined;
  const reason = clock
    ? 'You ran `TIME` after reading the set, so this only applies if you ran the commands close together.'
    : 'The paste doesn’t say when it was taken, so this only applies if the output is recent.';
  return { predicate: 'may be overdue', reason };
};

const DOUBTS: Partial<Record<TroubleName, FindDoubt>> = {
  overdue: doubtLateness,
  'late-schedule': doubtLateness,
  'no-lock': ({ queue, source }, id) =>
    source.listedAt > queue!.lock(id)!.readAt
      ? undefined
      : {
          predicate: 'may have stalled, or may have finished between the commands',
          reason:
            'The lock was missing when you checked it, but finishing a job also removes its lock. Read `active` again to find out which happened.',
        },
  'no-hash': ({ queue, source }, id) =>
    source.listedAt > queue!.job(id)!.readAt
      ? undefined
      : {
          predicate: 'may have lost data, or may have been removed between the commands',
          reason: 'The hash was missing when you checked it. List the jobs again to see whether the id is still there.',
        },
  'no-next-run': () => ({
    predicate: 'may have stopped',
    reason: 'A schedule also looks like this if it ended normally, or if its job ran between the commands.',
  }),
};

/** Turns a key’s troubles into diagnoses that name the affected jobs. */
export function diagnoseTroubles({ key, troubles }: CheckedKey, context: PasteContext): readonly Diagnosis[] {
  const rawTimestamps = new Set(troubles.get('raw-timestamp'));
  const noun = key.part === 'repeat' ? 'scheduler' : key.queue || key.system ? 'job' : 'member';
  return [...troubles].flatMap(([id, affected]): Diagnosis[] => {
    // A raw timestamp decodes to 1970, so its lateness is meaningless.
    const indices = id === 'overdue' ? affected.filter((index) => !rawTimestamps.has(index)) : affected;
    if (indices.length === 0) return [];
    const { predicate, severity, why, fix, href }: Trouble = TROUBLES[id];
    const members = indices.map((index) => key.elements[index]!.member);
    const isPlural = members.length > 1;
    const doubt = members.map((member) => DOUBTS[id]?.(key, member, context)).find(Boolean);
    const otherFix = id === 'overdue' ? key.set?.overdueFix : undefined;
    const evidence = [
      DOUBTS[id] === doubtLateness &&
        `${isPlural ? 'The earliest' : 'It'} ${formatDue(dueAt(key, indices[0]!), context.now)}.`,
      otherFix ? `${key.system} normally moves a due job out of this set promptly.` : why,
      doubt?.reason,
    ].filter((sentence) => typeof sentence === 'string');
    const title = `The ${noun}${isPlural ? 's' : ''} ${listJobs(members)} ${doubt?.predicate ?? predicate[isPlural ? 1 : 0]}.`;
    return [{ id, severity: doubt ? 'warning' : severity, title, evidence, fix: otherFix ?? fix, lesson: href }];
  });
}
