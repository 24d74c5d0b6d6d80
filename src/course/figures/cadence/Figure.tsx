import { Button, NumberField, Switch } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { EVERY, runsOf } from './runs.ts';
import { cadence, type CadenceActions, type CadenceState } from './scenario.ts';

type Props = PartProps<CadenceState, CadenceActions>;

function Actions({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('play')}>
        Run
      </Button>
      <Switch checked={state.concurrency === 3} onChange={(isOn) => act('concurrency', isOn ? 3 : 1)}>
        3 at a time
      </Switch>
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
    'A timeline with one row for each minute at which a job is due. When the worker runs one job at a time, slow runs start late and some are skipped. When it runs three at a time, they overlap.',
  prompt: 'Run the schedule, and count the runs.',
  followUp({ state }) {
    if (state.concurrency > 1 || state.length <= EVERY) return false;
    const isEnough = runsOf({ ...state, concurrency: 3 }).every(({ slot, taken }) => taken === slot);
    return `Turn on “3 at a time”, ${isEnough ? 'so that no run has to wait' : 'and compare the result'}.`;
  },
  hasPlayer: true,
  keyCommands: ['ZSCORE', 'ZADD'],
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
