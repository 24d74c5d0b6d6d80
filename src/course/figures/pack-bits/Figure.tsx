import { Button, NumberField } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { packBits, SKIP } from './scenario.ts';

export default defineFigure(packBits, {
  title: 'Priority × multiplier + arrival',
  description:
    'The same five jobs are scored twice, with a multiplier of 1000 and with 2³². Each job stands on its score. Under the job `mine` are two priority blocks, and on top of them a container for its arrival number, which reaches the line where priority 3 starts. With 1000, the container has room for 999, so a larger arrival number overflows, and `mine` runs after the less urgent job `bulk`. With 2³², it has room for 4.3 billion, so the same number is a sliver and `mine` stays ahead.',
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
