import { MAIL } from '#engine/queue/index.ts';
import type { Outcome } from '#ui/drawing/cast/index.ts';
import { Item } from '#ui/drawing/index.ts';
import { LineScene, Term } from '#ui/drawing/scenes/line/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { countOvertakers, membersOf, readPrioritized } from '../shared/drawings/prioritized.ts';
import { Barrier } from './Barrier.tsx';
import { INITIAL_JOBS, type WaitFirstActions, type WaitFirstState } from './scenario.ts';

export const HEIGHT = { wide: 420, narrow: 400 };

/**
 * The worker takes from the wait list, and only when the last job has left it does the barrier sink into the floor. A job
 * without a priority comes in over the whole sorted set, and the barrier closes again.
 */
export function Drawing({ frame: { keys, state } }: DrawingProps<WaitFirstState, WaitFirstActions>): ReactNode {
  const { priorities, latest } = state;
  const [taken, waiting] = [keys.list(MAIL.active).toReversed(), keys.list(MAIL.wait).toReversed()];
  const [head, ...rest] = membersOf(keys);
  const counter = keys.string(MAIL.pc);
  const added = Object.keys(priorities);
  const runOrder = [...taken, ...waiting, ...(head ? [head, ...rest] : [])];
  const newcomers = added.slice(Object.keys(INITIAL_JOBS).length - 1);

  function judge(): Outcome | undefined {
    const last = taken.at(-1);
    if (head === undefined) return undefined;
    const rival = `priority ${priorities[head]}`;
    const outcome = { caption: `ahead of ${rival}`, tone: 'lost' } as const;
    if (taken.length === 0 && waiting[0] === added.at(-1)) return { ...outcome, text: 'Added last, runs first' };
    if (waiting.length > 0) return { ...outcome, text: `${waiting.length} in the wait list` };
    return last && priorities[last] === 0
      ? { ...outcome, text: `${last} went ahead`, caption: `of ${rival}` }
      : undefined;
  }

  return (
    <LineScene
      keys={{ set: MAIL.prioritized, list: MAIL.wait, taken: MAIL.active }}
      scores="composite"
      set={readPrioritized(keys, countOvertakers(runOrder, newcomers))}
      list={waiting.map((member) => ({ member }))}
      taken={taken}
      moved={latest === undefined ? undefined : { member: latest }}
      capacity={4}
      levels={3}
      exit={waiting.length > 0 ? 'RPOPLPUSH' : 'ZPOPMIN'}
      legend={
        <>
          {counter && <Term kind="arrival" />} counter: {counter ?? 'deleted'}
        </>
      }
      verdict={judge()}
    >
      {({ measures }) => (
        <>
          <Item
            className="wait-list"
            x={measures.list.x + 2}
            y={measures.floor - measures.jobHeight - 28}
            width={measures.list.slots * measures.slot - 4}
            height={measures.jobHeight + 28}
            instant
          />
          <Barrier measures={measures} isClosed={waiting.length > 0} isExplained={newcomers.length === 1} />
        </>
      )}
    </LineScene>
  );
}
