import { Button, NumberField } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { packBits, SKIP } from './scenario.ts';

export default defineFigure(packBits, {
  title: 'Priority × multiplier + arrival',
  description:
    'Two lines of the same five jobs wait for a worker, one scored with a multiplier of 1000 and one with 2³². Each job stands on its score: a block for each step of priority, with its arrival number on top. With 1000, a four-digit arrival number lifts the job `mine` into the next priority’s range, so it runs after a less urgent job. With 2³², the same number is a sliver, and `mine` stays ahead of that job.',
  prompt: 'Make `mine` arrive later, or drag its arrival number.',
  keyCommands: ['INCR', 'ZADD'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  Actions: ({ act }) => (
    <Button main onClick={() => act('skip')}>
      Arrive {SKIP} jobs later
    </Button>
  ),
  Options: ({ frame, act }) => (
    <>
      <NumberField
        label="Priority"
        {...packBits.actions.tier.params[0]}
        value={frame.state.tier}
        onChange={(value) => act('tier', value)}
      />
      <NumberField
        label="Arrival number"
        {...packBits.actions.counter.params[0]}
        value={frame.state.counter}
        onChange={(value) => act('counter', value)}
      />
      <Button onClick={() => act('fill')}>Use the largest values</Button>
    </>
  ),
});
