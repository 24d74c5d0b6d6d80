import { Button, Choice, NumberField } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import type { ClockState } from './delayed-set.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { clock, type ClockActions } from './scenario.ts';

type Props = PartProps<ClockState, ClockActions>;

function Actions({ frame: { state }, act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('play')}>
        Play
      </Button>
      <Button onClick={() => act('claim')}>{state.worker === 'crashed' ? 'Restart worker' : 'Claim due jobs'}</Button>
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  const { scoring, jobs, now, worker } = clock.actions;
  return (
    <>
      <Choice
        label="Score format"
        options={scoring.params[0].labels}
        value={state.scoring}
        onChange={(value) => act('scoring', value)}
      />
      <Choice
        label="Number of jobs"
        options={jobs.params[0].labels}
        value={state.size}
        onChange={(value) => act('jobs', value)}
      />
      <Choice
        label="Worker"
        options={worker.params[0].labels}
        value={state.worker === 'crashed' ? 'crashed' : 'asleep'}
        onChange={(value) => act('worker', value)}
      />
      <NumberField
        label="now, in Unix seconds"
        {...now.params[0]}
        value={state.now}
        onChange={(value) => act('now', value)}
      />
    </>
  );
}

export default defineFigure(clock, {
  title: 'Delayed jobs and the clock',
  description:
    'Jobs sit on a time axis at their due times, and an overdue job shows how late it is. A worker wakes, reads the jobs that the clock has passed, claims them and sleeps until the next one is due.',
  prompt: 'Drag the clock forward, or press Play.',
  keyCommands: ['ZCOUNT', 'ZRANGEBYSCORE', 'ZADD'],
  hasPlayer: true,
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
