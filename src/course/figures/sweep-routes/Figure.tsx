import { MAIL } from '#engine/queue/index.ts';
import { Button, NumberField, Select } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { priorityText } from '../shared/scenarios/delayed-jobs.ts';
import { Drawing } from './Drawing.tsx';
import { MAX_PRIORITY, sweepRoutes, type SweepActions, type SweepState } from './scenario.ts';
import './sweep-routes.css';

type Props = PartProps<SweepState, SweepActions>;

const { actions } = sweepRoutes;
const PRIORITIES = Object.fromEntries(range(MAX_PRIORITY + 1).map((priority) => [priority, priorityText(priority)]));

function Actions({ frame: { state }, act }: Props): ReactNode {
  return (
    <Button main disabled={state.worker === 'idle'} onClick={() => act('next')}>
      Finish job
    </Button>
  );
}

function Options({ frame: { state, keys }, act }: Props): ReactNode {
  return (
    <>
      {keys.sortedSet(MAIL.delayed).map(({ member }) => (
        <Select
          key={member}
          label={`Give ${member}`}
          options={Object.keys(PRIORITIES)}
          labels={PRIORITIES}
          value={String(state.jobs.find(({ id }) => id === member)!.priority)}
          onChange={(priority) => act('prioritize', member, Number(priority))}
        />
      ))}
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
    'While the worker is busy with a long job, due jobs stay in the delayed set. When it finishes, it opens the trapdoor under them: its script sweeps them to the wait list or the prioritized set, and then gives it the job at the front.',
  prompt: 'Let the worker finish its long job.',
  hasPlayer: true,
  scenery: 'line',
  height: { wide: 424, narrow: 380 },
  Drawing,
  startAgain: ({ keys, state }) =>
    (state.worker === 'idle' || keys.sortedSet(MAIL.delayed).length === 0) && ['restart'],
  Actions,
  Options,
});
