import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { PriorityQueue } from '../shared/drawings/PriorityQueue.tsx';
import { zpopminHead } from './scenario.ts';

export default defineFigure(zpopminHead, {
  title: 'The wait list comes first',
  description: 'A worker empties the wait list before it pops any job that has a priority.',
  prompt: 'Take the next job.',
  keyCommands: ['RPOPLPUSH', 'ZPOPMIN', 'ZADD'],
  height: { wide: 410, narrow: 516 },
  Drawing: ({ frame, act }) => (
    <PriorityQueue
      keys={frame.keys}
      priorities={[0, 1, 2, 3, 4]}
      priorityOf={(job) => frame.state.priorities[job]!}
      onPop={() => act('pop')}
      onAdd={(priority) => act('add', priority)}
    />
  ),
  Actions: ({ act }) => (
    <Button main onClick={() => act('pop')}>
      Take the next job
    </Button>
  ),
});
