import type { Frame } from '#engine/replay/index.ts';
import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { CAPACITY } from './model.ts';
import { BATCH, fullMemory, KEEP_ALL, type MemoryState } from './scenario.ts';
import { SimpleCard } from './simple-forms.tsx';

function suggestRetention({ state: { stored, keep } }: Frame<MemoryState>): string | false {
  if (stored.length >= CAPACITY) return 'Press “Clean up” to make room.';
  return keep === KEEP_ALL && 'Keep only 4 finished jobs, so that Redis doesn’t fill up.';
}

export default defineFigure(fullMemory, {
  title: 'Finished jobs fill Redis',
  description:
    'A simplified model of Redis memory: a tank with room for 16 jobs. Finished jobs pile up on four live ones, and the level rises until Redis refuses new jobs or evicts keys.',
  prompt: 'This model has room for 16 jobs. Add four more.',
  followUp: suggestRetention,
  keyCommands: ['DEL', 'ZCARD'],
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  SimpleCard,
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
