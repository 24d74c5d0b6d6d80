import { Switch } from '#ui/controls/index.ts';
import type { PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import type { CounterToggleActions, CounterToggleState } from './scenario.ts';

export function CounterSwitch({
  frame: { state },
  act,
}: PartProps<CounterToggleState, CounterToggleActions>): ReactNode {
  return (
    <Switch main checked={state.counter === 'on'} onChange={(isOn) => act('counter', isOn ? 'on' : 'off')}>
      INCR counter
    </Switch>
  );
}
