import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { retryDelayed } from './scenario.ts';

export default defineFigure(retryDelayed, {
  title: 'Where a retry waits',
  description:
    'A failed job moves from its worker into the delayed set. Its due time is the time of the failure plus the backoff.',
  prompt: 'Fail the job, and see where it waits.',
  keyCommands: ['ZADD'],
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions: ({ act }) => (
    <Button main onClick={() => act('fail')}>
      Fail the job
    </Button>
  ),
});
