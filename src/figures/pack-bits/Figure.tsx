import { Button, NumberField } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { packBits, SKIP } from './scenario.ts';

export default defineFigure(packBits, {
  title: 'Priority × multiplier + arrival',
  description:
    'The same five jobs on two number lines. With a multiplier of 1000, a large arrival number pushes the job `mine` into the next priority. With 2³², the job keeps its priority.',
  prompt: 'Drag the arrival number past 1000.',
  keyCommands: ['INCR', 'ZADD'],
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
      <Button onClick={() => act('fill')}>Fill all 53 bits</Button>
    </>
  ),
});
