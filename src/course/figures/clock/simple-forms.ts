import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import { isEmpty, START_SECOND, type ClockState } from './delayed-set.ts';
import type { ClockActions } from './scenario.ts';

export const SimpleCard = defineSimpleForms<ClockState, ClockActions>({
  drag: {
    title: 'Time passes',
    prompt: ({ state }) =>
      state.now > START_SECOND ? 'None of them runs, because the worker hasn’t asked.' : 'Drag the clock forward.',
    commands: { ZRANGEBYSCORE: 'If the worker asked what is due now:' },
  },
  play: {
    title: 'The worker sets an alarm',
    prompt: ({ state }) =>
      isEmpty(state) ? 'Only the jobs that it had already overslept were late.' : 'Press Play to wake the worker.',
    commands: {
      ZREM: 'Claim the due jobs by removing them:',
      ZRANGEBYSCORE: 'Ask which jobs are due:',
      ZRANGE: 'Look up the next job and its due time:',
    },
    play: ['play'],
  },
});
