import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import { START_SECOND, type ClockState } from './delayed-set.ts';
import type { ClockActions } from './scenario.ts';

export const SimpleCard = defineSimpleForms<ClockState, ClockActions>({
  drag: {
    title: 'Time passes',
    description:
      'Each job waits above its due time on a time axis. Once the clock has passed a job, it shows how late that job is. The worker sleeps throughout.',
    prompt: ({ state }) =>
      state.now > START_SECOND ? 'None of them runs, because the worker hasn’t asked.' : 'Drag the clock forward.',
    commands: { ZRANGEBYSCORE: 'If the worker asked what is due now:' },
  },
});
