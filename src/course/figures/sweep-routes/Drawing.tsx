import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { DelayedTimeline } from '../shared/drawings/DelayedTimeline.tsx';
import { PromotionRoutes } from '../shared/drawings/PromotionRoutes.tsx';
import { LAST_SECOND, type SweepActions, type SweepState } from './scenario.ts';

function workerStatus({ worker, moved }: SweepState, width: number): string {
  const hasRoom = width > 340;
  if (worker === 'busy') return hasRoom ? 'busy with a long job' : 'busy';
  if (worker === 'calling') return hasRoom ? 'asks for its next job' : 'calls Redis';
  return `swept ${hasRoom ? count(moved.length, 'job') : moved.length}`;
}

export function Drawing({ frame: { state, keys }, act, width }: DrawingProps<SweepState, SweepActions>): ReactNode {
  const { now, jobs, worker, held } = state;
  const tone = worker === 'busy' ? undefined : 'success';
  return (
    <>
      <DelayedTimeline
        {...{ keys, jobs, now }}
        removed={state.removed ?? []}
        clock={{ max: OPENS + LAST_SECOND * 1000, onChange: (ms) => act('clock', (ms - OPENS) / 1000) }}
      />
      <PromotionRoutes
        {...{ keys, jobs }}
        moved={state.moved.map(({ id }) => id)}
        script={{ name: worker === 'busy' ? 'no sweep' : 'sweep', tone, job: held, hasChosen: true }}
        worker={{ status: workerStatus(state, width), tone }}
      />
    </>
  );
}
