import { defineSimpleForms } from '#ui/figure/simple-card.tsx';
import { CounterSwitch } from './CounterSwitch.tsx';
import type { CounterToggleActions, CounterToggleState } from './scenario.ts';

export const SimpleCard = defineSimpleForms<CounterToggleState, CounterToggleActions>({
  counter: {
    title: 'Jobs with the same priority',
    prompt: ({ state }) =>
      state.counter === 'on' ? '`zeta` now runs first.' : 'Turn on the counter to number the arrivals.',
    commands: {
      ZADD: 'Add a job with its score:',
      INCR: 'Take the next number from the counter:',
      DEL: 'Empty the queue and reset the counter:',
    },
    Control: CounterSwitch,
  },
});
