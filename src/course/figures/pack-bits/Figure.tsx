import { Button, NumberField } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { packBits, SKIP } from './scenario.ts';

export default defineFigure(packBits, {
  title: 'Priority × multiplier + arrival',
  description:
    'The jobs `mine` and `bulk` stand on their scores, once for each of two multipliers. A score is one block for each level of priority, with the arrival number on top. With 1000, a four-digit arrival number outgrows a block, so `mine` falls behind the less urgent `bulk`. With 2³², it is still a sliver, and `mine` keeps its priority.',
  prompt: 'Make `mine` arrive later, or drag its arrival number.',
  keyCommands: ['INCR', 'ZADD'],
  hasPlayer: true,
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
