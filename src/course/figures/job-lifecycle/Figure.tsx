import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { isFinished } from './job-states.ts';
import { HEIGHT } from './layout.ts';
import { jobLifecycle } from './scenario.ts';

export default defineFigure(jobLifecycle, {
  title: 'A job moves from key to key',
  description:
    'A job starts in `wait`, `prioritized` or `delayed`, depending on its options. It runs in `active`, then ends in `completed` or `failed`, or goes to `delayed` to wait for a retry.',
  prompt: 'Press “Next step” to follow the job.',
  keyCommands: ['ZREM', 'LREM', 'ZPOPMIN', 'ZADD', 'LPUSH'],
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state }) => isFinished(state.visited.at(-1)!) && ['next'],
  Actions: ({ frame, act }) => (
    <>
      <Button main disabled={isFinished(frame.state.visited.at(-1)!)} onClick={() => act('next')}>
        Next step
      </Button>
      <Button disabled={frame.state.visited.at(-1) !== 'active'} onClick={() => act('throw')}>
        Throw error
      </Button>
    </>
  ),
});
