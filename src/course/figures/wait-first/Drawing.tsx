import { MAIL } from '#engine/queue/index.ts';
import { LineScene, Term } from '#ui/drawing/scenes/line/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { countOvertakers, membersOf, readPrioritized } from '../shared/drawings/prioritized.ts';
import { Barrier } from './Barrier.tsx';
import { INITIAL_JOBS, type WaitFirstActions, type WaitFirstState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 424 };

/**
 * The worker takes from the wait list, and only when the last job has left it does the barrier sink into the floor. A job
 * without a priority walks onto the list's platform, and the barrier closes again.
 */
export function Drawing({
  frame: { keys, state },
  isNarrow,
  simple,
}: DrawingProps<WaitFirstState, WaitFirstActions>): ReactNode {
  const { priorities, latest } = state;
  const [taken, waiting] = [keys.list(MAIL.active).toReversed(), keys.list(MAIL.wait).toReversed()];
  const counter = keys.string(MAIL.pc);
  const added = Object.keys(priorities);
  const runOrder = [...taken, ...waiting, ...membersOf(keys)];
  const newcomers = added.slice(Object.keys(INITIAL_JOBS).length - 1);

  return (
    <LineScene
      keys={{ set: MAIL.prioritized, list: MAIL.wait, taken: MAIL.active }}
      scores="composite"
      set={readPrioritized(keys, countOvertakers(runOrder, newcomers))}
      list={waiting.map((member) => ({ member }))}
      taken={taken}
      moved={latest === undefined ? undefined : { member: latest }}
      capacity={isNarrow ? 4 : 5}
      levels={3}
      sizes={{ shelfRows: 5 }}
      exit={simple ? 'runs next' : waiting.length > 0 ? 'RPOPLPUSH' : 'ZPOPMIN'}
      legend={
        <>
          {counter && <Term kind="arrival" />} counter: {counter ?? 'deleted'}
        </>
      }
    >
      {({ measures }) => (
        <Barrier measures={measures} isClosed={waiting.length > 0} isExplained={newcomers.length === 1} />
      )}
    </LineScene>
  );
}
