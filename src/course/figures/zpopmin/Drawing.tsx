import { MAIL } from '#engine/queue/index.ts';
import type { Outcome } from '#ui/drawing/cast/index.ts';
import { Formula, groupDigits, LineScene, Term } from '#ui/drawing/scenes/line/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { code, count, ordinal } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { countOvertakers, membersOf, readPrioritized, unpackJob } from '../shared/drawings/prioritized.ts';
import { listNewcomers, STARVED, type ZpopminActions, type ZpopminState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 380 };

/**
 * The head hops along the arrow to the worker, and rises to the finished jobs while the line closes up. A new job
 * comes in over the others, who step back for it and are unhappy once it has landed in front of them.
 */
export function Drawing({ frame, simple, width }: DrawingProps<ZpopminState, ZpopminActions>): ReactNode {
  const { keys, state } = frame;
  const [head] = keys.sortedSet(MAIL.prioritized);
  const taken = keys.list(MAIL.active).toReversed();
  const newcomers = listNewcomers(state);
  const overtakersOf = countOvertakers([...taken, ...membersOf(keys)], newcomers);
  const ahead = overtakersOf(STARVED);
  // The verdict shares its rows with the jobs that have been taken.
  const isTight = width < 340;
  const stopped = isTight ? 'once urgent jobs stopped' : 'only once the urgent jobs stopped';

  function judge(): Outcome & { subject?: string } {
    if (taken.at(-1) === STARVED && state.latest === undefined)
      return {
        text: `${code(STARVED)} ran ${isTight ? ordinal(taken.length) : `after ${count(taken.length - 1, 'job')}`}`,
        caption: ahead > 0 ? stopped : 'lower scores went first',
        tone: ahead > 0 ? 'lost' : 'ink',
      };
    if (ahead > 0 && !taken.includes(STARVED) && !state.isStepping)
      return { text: count(ahead, 'new job'), caption: `went ahead of ${STARVED}`, tone: 'lost' };
    if (!head)
      return {
        text: `${code(STARVED)} ran ${ordinal(taken.indexOf(STARVED) + 1)}`,
        caption: `of ${taken.length} jobs`,
        tone: 'ink',
      };
    return {
      subject: head.member,
      text: `${code(head.member)} is next`,
      caption: simple ? 'it has the lowest score' : `lowest score: ${groupDigits(head.score)}`,
      tone: 'due',
    };
  }

  return (
    <LineScene
      keys={{ set: MAIL.prioritized, taken: MAIL.active }}
      scores="composite"
      set={readPrioritized(keys, overtakersOf)}
      taken={taken}
      popped={head ? undefined : state.popped.map(unpackJob)}
      watched={STARVED}
      moved={state.latest === undefined ? undefined : { member: state.latest }}
      // The first five jobs fill the stage, and make room for good when another arrives.
      capacity={newcomers.length > 0 ? 6 : 5}
      levels={3}
      captions={simple ? undefined : 'sums'}
      exit={simple ? 'runs next' : 'ZPOPMIN'}
      legend={
        simple ? (
          <>
            <Term kind="arrival" /> order
          </>
        ) : (
          <Formula hasArrival />
        )
      }
      verdict={judge()}
    />
  );
}
