import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { DelayedTimeline } from '../shared/drawings/DelayedTimeline.tsx';
import { PromotionRoutes } from '../shared/drawings/PromotionRoutes.tsx';
import { DELAYED } from '../shared/scenarios/delayed-jobs.ts';
import { runOrder, type PromoteActions, type PromoteState } from './scenario.ts';

export function Drawing({ frame, act, width }: DrawingProps<PromoteState, PromoteActions>): ReactNode {
  const { keys, state } = frame;
  const { moved, promoted, refused, held } = state;
  const isBulk = moved.some((id) => !promoted.includes(id));
  const [next = ''] = runOrder(keys);
  return (
    <>
      <DelayedTimeline
        keys={keys}
        jobs={DELAYED}
        now={OPENS}
        buttonText="Run now"
        press={({ id }) => ({ label: `Run now: ${id}`, icon: 'play', onPress: () => act('promote', id) })}
      />
      <PromotionRoutes
        {...{ keys, moved }}
        jobs={DELAYED}
        script={
          refused
            ? { name: 'error −3', tone: 'lost' }
            : { name: 'promote', job: held?.id, hasChosen: held?.isRouted ?? false }
        }
        worker={{ status: width > 340 ? `will take ${next} next` : `next: ${next}` }}
        {...(isBulk && { waitRule: 'every job' })}
      />
    </>
  );
}
