import { Button, NumberField } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { sweepRoutes, type SweepActions, type SweepState } from './scenario.ts';

type Props = PartProps<SweepState, SweepActions>;

const { actions } = sweepRoutes;

function Actions({ act }: Props): ReactNode {
  return (
    <Button main onClick={() => act('sweep')}>
      Sweep
    </Button>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <NumberField
        label="now, in seconds after 21:00"
        {...actions.clock.params[0]}
        value={(state.now - OPENS) / 1000}
        onChange={(value) => act('clock', value)}
      />
      <Button onClick={() => act('add', 0, 'fifo')}>Add a job</Button>
      <Button onClick={() => act('add', 0, 'lifo')}>Add a job with lifo</Button>
    </>
  );
}

export default defineFigure(sweepRoutes, {
  title: 'Who moves a due job?',
  description:
    'Due jobs stay in the delayed set until a worker’s script sweeps them to the wait list or the prioritized set.',
  prompt: 'Drag the clock, then let the worker sweep.',
  keyCommands: ['ZREM', 'ZADD', 'LPUSH'],
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
