import { MAIL } from '#engine/queue/index.ts';
import type { Outcome } from '#ui/drawing/cast/index.ts';
import { Formula, LineScene } from '#ui/drawing/scenes/line/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { code, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { countOvertakers, membersOf, readPrioritized } from '../shared/drawings/prioritized.ts';
import { BACKUP, MORE_JOBS, type LadderActions, type LadderState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 380 };

function judgeBackup(set: ReturnType<typeof readPrioritized>, taken: readonly string[]): Outcome {
  const rank = set.findIndex(({ member }) => member === BACKUP);
  if (rank < 0)
    return {
      text: `${code(BACKUP)} ran ${ordinal(taken.indexOf(BACKUP) + 1)}`,
      caption: `of ${taken.length + set.length} jobs`,
      tone: 'ink',
    };
  const caption = `with priority ${set[rank]!.priority}`;
  if (rank === 0) return { text: `${code(BACKUP)} runs next`, caption, tone: 'success' };
  if (rank === set.length - 1) return { text: `${code(BACKUP)} runs last`, caption, tone: 'lost' };
  return { text: `${code(BACKUP)} runs ${ordinal(rank + 1)}`, caption, tone: 'ink' };
}

/**
 * A new job passes over the less urgent jobs, and lands at the back of its tier. A job whose priority was dragged hops to
 * the back of its new tier, where it gets a new stamp. The position of `backup` is announced last.
 */
export function Drawing({
  frame: { keys, state },
  act,
  isNarrow,
}: DrawingProps<LadderState, LadderActions>): ReactNode {
  const { taken, moved, added } = state;
  const order = membersOf(keys);
  const set = readPrioritized(keys, countOvertakers([...taken, ...order], MORE_JOBS.slice(0, added)));
  return (
    <LineScene
      keys={{ set: MAIL.prioritized }}
      scores="composite"
      set={set}
      taken={taken}
      moved={moved}
      watched={BACKUP}
      capacity={isNarrow ? 6 : 7}
      levels={4}
      captions="sums"
      exit="runs next"
      legend={<Formula hasArrival />}
      drag={{ onChange: (member, priority) => act('move', member, priority), featured: { member: BACKUP } }}
      verdict={{ subject: BACKUP, ...judgeBackup(set, taken) }}
    />
  );
}
