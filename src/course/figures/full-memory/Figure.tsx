import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { BATCH, fullMemory } from './scenario.ts';

export default defineFigure(fullMemory, {
  title: 'Finished jobs fill Redis',
  description:
    'A simplified model of Redis memory: a tank with room for 16 jobs. Finished jobs pile up on four live ones, and the level rises until Redis refuses new jobs or evicts keys.',
  prompt: 'This model has room for 16 jobs. Add four more.',
  keyCommands: ['DEL', 'ZCARD'],
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions: ({ act }) => (
    <>
      <Button main onClick={() => act('add')}>
        Add {BATCH} jobs
      </Button>
      <Button onClick={() => act('clean')}>Clean up</Button>
    </>
  ),
  Options: ({ frame, act }) => (
    <Choice
      label="Eviction policy"
      options={fullMemory.actions.policy.params[0].labels}
      value={frame.state.policy}
      onChange={(name) => act('policy', name)}
    />
  ),
});
