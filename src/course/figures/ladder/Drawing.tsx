import { MAIL } from '#engine/queue/index.ts';
import { LineScene, Term } from '#ui/drawing/scenes/line/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { code, count, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { countOvertakers, membersOf, readPrioritized } from '../shared/drawings/prioritized.ts';
import { MORE_JOBS, type LadderActions, type LadderState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 424 };

/**
 * A new job passes over the less urgent jobs, and lands at the back of its tier. A job whose priority was dragged hops to
 * the back of its new tier, where it gets a new stamp. Either way, its position is announced last.
 */
export function Drawing({ frame: { keys, state }, act }: DrawingProps<LadderState, LadderActions>): ReactNode {
  const { taken, moved, added } = state;
  const order = membersOf(keys);
  const set = readPrioritized(keys, countOvertakers([...taken, ...order], MORE_JOBS.slice(0, added)));
  const subject = moved ?? set.find(({ arrival }, rank) => arrival === 1 && rank > 0);
  const rank = order.indexOf(subject?.member ?? '');
  const behind = order.length - rank - 1;
  const remark = behind > 0 ? `ahead of ${count(behind, 'older job')}` : 'at the back of the line';
  return (
    <LineScene
      keys={{ set: MAIL.prioritized }}
      scores="composite"
      set={set}
      taken={taken}
      moved={moved}
      capacity={7}
      levels={4}
      captions="ranks"
      exit="runs next"
      legend={
        <>
          by <Term kind="priority" />, then by <Term kind="arrival" /> number
        </>
      }
      drag={{ onChange: (member, priority) => act('move', member, priority), featured: { member: 'backup' } }}
      verdict={
        subject && {
          subject: subject.member,
          text: `${code(subject.member)} is ${ordinal(rank + 1)}`,
          caption: moved ? remark : 'although it arrived first',
          tone: 'ink',
        }
      }
    />
  );
}
