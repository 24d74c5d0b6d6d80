import { LineScene } from '#ui/drawing/scenes/line/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Customer } from './Customer.tsx';
import { INITIAL_SCORES, KEY, SCORES, URGENT, type SmallestFirstActions, type SmallestFirstState } from './scenario.ts';
import './smallest-first.css';

export const HEIGHT = { wide: 424, narrow: 380 };

/**
 * The reader pushes a score down, and an arrow shows where that leads. When they let go, the job hops over the others,
 * who step back for it. The customer cheers up once the email reaches the head, and again once the worker has it.
 */
export function Drawing({ frame, act }: DrawingProps<SmallestFirstState, SmallestFirstActions>): ReactNode {
  const jobs = frame.keys.sortedSet(KEY);
  const rank = jobs.findIndex(({ member }) => member === URGENT);
  const taken = frame.state.taken.map(({ member }) => member);
  return (
    <LineScene
      keys={{ set: KEY }}
      scores="plain"
      set={jobs.map((job) => ({ ...job, state: job.member === URGENT ? 'late' : 'waiting' }))}
      taken={taken}
      shelf="Finished"
      moved={frame.state.moved}
      capacity={Object.keys(INITIAL_SCORES).length}
      levels={SCORES.max}
      exit="runs next"
      // Once the email is first, the next thing to do is to run it.
      drag={{
        onChange: (member, score) => act('score', member, score),
        featured: { member: URGENT, isMain: rank > 0 },
      }}
    >
      {() => <Customer rank={rank} waited={taken.indexOf(URGENT)} />}
    </LineScene>
  );
}
