import { Button, NumberField, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { runsOf } from './runs.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { cadence, type CadenceActions, type CadenceState } from './scenario.ts';

type Props = PartProps<CadenceState, CadenceActions>;

function Actions({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Switch main checked={state.concurrency > 1} onChange={(isOn) => act('concurrency', isOn ? 3 : 1)}>
        Concurrency
      </Switch>
      <Button disabled={state.runs.length === runsOf(state).length} onClick={() => act('take')}>
        Next run
      </Button>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  const { concurrency, length, absence } = cadence.actions;
  return (
    <>
      <NumberField
        label="Concurrency limit"
        {...concurrency.params[0]}
        value={state.concurrency}
        onChange={(value) => act('concurrency', value)}
      />
      <NumberField
        label="Run time, in seconds"
        {...length.params[0]}
        value={state.length / 1000}
        onChange={(value) => act('length', value)}
      />
      <NumberField
        label="Downtime, in seconds"
        {...absence.params[0]}
        value={state.absence / 1000}
        onChange={(value) => act('absence', value)}
      />
    </>
  );
}

export default defineFigure(cadence, {
  title: 'When a run outlasts its interval',
  description:
    'A job is due every minute. Slow runs start late and skip slots at concurrency 1, and overlap at higher concurrency.',
  prompt: 'Turn concurrency on.',
  keyCommands: ['ZSCORE', 'ZADD'],
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
