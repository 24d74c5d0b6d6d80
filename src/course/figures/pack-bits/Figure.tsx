import { Button, NumberField } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { packBits, SKIP } from './scenario.ts';

export default defineFigure(packBits, {
  title: 'Priority × multiplier + arrival',
  description:
    'The score of the job `mine` as a priority and a gauge that its arrival number fills, for each of two multipliers, above the queue that results, with its scores. With 1000, a four-digit arrival number overflows the gauge and carries into the score’s priority digit, so the job runs after a less urgent one. With 2³², it stays ahead of that job.',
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
