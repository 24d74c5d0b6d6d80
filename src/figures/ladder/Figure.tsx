import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { ladder } from './scenario.ts';

export default defineFigure(ladder, {
  title: 'Priority first, then arrival',
  description:
    'One queue is drawn as four priority lanes. Lower priority numbers run first, and jobs within a lane run in arrival order.',
  prompt: 'Add an urgent job, or drag a job to another priority.',
  keyCommands: ['INCR', 'ZADD', 'ZPOPMIN'],
  height: HEIGHT,
  Drawing,
  Actions: ({ act }) => (
    <>
      <Button main onClick={() => act('add', 1)}>
        Add an urgent job
      </Button>
      <Button onClick={() => act('pop')}>Take next</Button>
    </>
  ),
});
