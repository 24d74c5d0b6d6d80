import { Switch } from '#ui/controls/index.ts';
import type { PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import type { BusyWorkersActions, BusyWorkersState } from './scenario.ts';

/** The switch for the card's one setting. */
export function Setting({ frame: { state }, act }: PartProps<BusyWorkersState, BusyWorkersActions>): ReactNode {
  const { isRandom, workers, hasPriorities } = state.run;
  switch (state.topic) {
    case 'arrivals':
      return (
        <Switch main checked={isRandom} onChange={(isOn) => act('arrivals', isOn ? 'random' : 'even')}>
          Random arrivals
        </Switch>
      );
    case 'workers':
      return (
        <Switch main checked={workers > 2} onChange={(isOn) => act('workers', isOn ? 3 : 2)}>
          Third worker
        </Switch>
      );
    case 'priorities':
      return (
        <Switch main checked={hasPriorities} onChange={(isOn) => act('priorities', isOn ? 'on' : 'off')}>
          Priorities
        </Switch>
      );
  }
}
