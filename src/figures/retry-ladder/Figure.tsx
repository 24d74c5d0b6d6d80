import { numbersIn } from '#replay/index.ts';
import { Button, Select } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Queue } from './Queue.tsx';
import { retryLadder } from './scenario.ts';
import { AXIS, Timelines } from './Timelines.tsx';

export default defineFigure(retryLadder, {
  title: 'Three attempts, one outage',
  description:
    'A job’s attempts on a time axis with no backoff, a fixed one and an exponential one. Only an attempt after the outage succeeds.',
  prompt: 'Run the attempts, then drag the outage.',
  keyCommands: ['ZADD', 'LREM', 'ZPOPMIN'],
  height: { wide: AXIS + 118, narrow: AXIS + 174 },
  Drawing: (props) => (
    <>
      <Timelines {...props} />
      <Queue {...props} top={AXIS + 36} />
    </>
  ),
  Actions: ({ frame: { state }, act }) => (
    <>
      <Button main disabled={state.isFinished} onClick={() => act('run')}>
        Run all attempts
      </Button>
      <Button disabled={state.isFinished} onClick={() => act('step')}>
        Step
      </Button>
    </>
  ),
  Options: ({ frame: { state }, act }) => (
    <Select
      label="Priority of all jobs"
      options={numbersIn(retryLadder.actions.tier.params[0])}
      value={String(state.tier)}
      onChange={(value) => act('tier', Number(value))}
    />
  ),
});
