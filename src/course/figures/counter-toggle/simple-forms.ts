import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import type { CounterToggleActions, CounterToggleState } from './scenario.ts';

export const SimpleCard = defineSimpleForms<CounterToggleState, CounterToggleActions>({
  counter: {
    title: 'Jobs with the same priority',
    prompt: ({ state }) =>
      state.counter === 'on' ? '`zeta` now runs first.' : 'Number the arrivals with the switch in the picture.',
    commands: {
      ZADD: 'Add a job with its score:',
      INCR: 'Take the next number from the counter:',
      DEL: 'Empty the queue and reset the counter:',
    },
  },
});
