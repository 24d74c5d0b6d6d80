import { Button, Choice, NumberField, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { hasEnded, promotionSweep, type SweepActions, type SweepState } from './scenario.ts';

type Props = PartProps<SweepState, SweepActions>;

const { actions } = promotionSweep;

function Actions({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('sweep')}>
        Sweep
      </Button>
      <Switch checked={state.size === 'many'} onChange={(isOn) => act('backlog', isOn ? 'many' : 'few')}>
        2500 jobs
      </Switch>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Choice
        label="Upper bound"
        options={actions.bound.params[0].labels}
        value={state.bound}
        onChange={(value) => act('bound', value)}
      />
      <NumberField
        label="LIMIT"
        {...actions.limit.params[0]}
        value={state.limit}
        onChange={(value) => act('limit', value)}
      />
      <NumberField
        label="now, in Unix ms"
        {...actions.now.params[0]}
        value={state.now}
        onChange={(value) => act('now', value)}
      />
    </>
  );
}

export default defineFigure(promotionSweep, {
  title: 'Draining a backlog in batches',
  description:
    'Each sweep moves the earliest due jobs from the delayed set to the wait list, up to its LIMIT. A timeline shows that Redis only serves other clients between sweeps, so a larger batch makes them wait longer.',
  prompt: 'Sweep, or drag LIMIT to resize the batch.',
  hasPlayer: true,
  scenery: 'line',
  height: { wide: 424, narrow: 380 },
  Drawing,
  startAgain: ({ state }) => hasEnded(state) && ['backlog', state.size],
  Actions,
  Options,
});
