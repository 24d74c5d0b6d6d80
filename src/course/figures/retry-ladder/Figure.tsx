import { numbersIn } from '#engine/replay/index.ts';
import { Button, Select } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { NAMES } from './attempts.ts';
import { Queue } from './Queue.tsx';
import { retryLadder } from './scenario.ts';
import { heightOf, Timelines } from './Timelines.tsx';

export default defineFigure(retryLadder, {
  title: 'Three attempts, one outage',
  description:
    'A job hops between its attempts on a time axis with no backoff, a fixed one and an exponential one. Only an attempt after the outage succeeds. Stepping shows the queue under one backoff.',
  prompt: 'Run all three. Which one outlasts the outage?',
  followUp: ({ state }) => !state.made && 'Keep stepping, or press “Run all three” to compare the backoffs.',
  keyCommands: ['ZADD', 'LREM', 'ZPOPMIN'],
  hasPlayer: true,
  scenery: 'timeline',
  height: { wide: heightOf(NAMES.length, false), narrow: heightOf(NAMES.length, true) },
  Drawing: (props) => (
    <>
      <Timelines {...props} />
      <Queue {...props} top={heightOf(1, props.isNarrow)} />
    </>
  ),
  Actions: ({ frame: { state }, act }) => (
    <>
      <Button main onClick={() => act('race')}>
        Run all three
      </Button>
      <Button onClick={() => (state.isFinished ? act('backoff', state.backoff) : act('step'))}>
        Step through the queue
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
