import { Button, Choice, NumberField } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { PlayButton } from './PlayButton.tsx';
import { clock, type ClockActions, type ClockState } from './scenario.ts';

type Props = PartProps<ClockState, ClockActions>;

function Actions(props: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => props.act('claim')}>
        Claim due jobs
      </Button>
      <PlayButton {...props} />
    </>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  const { scoring, jobs, now } = clock.actions;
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
  description: 'Jobs sit on a time axis at their due times. A worker claims those that the clock has passed.',
  prompt: 'Drag the clock forward.',
  keyCommands: ['ZRANGEBYSCORE', 'ZADD', 'ZCOUNT'],
  height: HEIGHT,
  Drawing,
  Actions,
  Options,
});
