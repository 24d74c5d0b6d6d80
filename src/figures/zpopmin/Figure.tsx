import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { PriorityQueue } from '../shared/drawings/PriorityQueue.tsx';
import { zpopmin } from './scenario.ts';

export default defineFigure(zpopmin, {
  title: 'Three priorities, one sorted set',
  description:
    'One sorted set holds jobs in three priority bands. `ZPOPMIN` removes the head and hands it to the worker.',
  prompt: 'Press ZPOPMIN to take it.',
  keyCommands: ['ZPOPMIN', 'ZADD'],
  height: { wide: 336, narrow: 430 },
  Drawing: ({ frame, act }) => (
    <PriorityQueue
      keys={frame.keys}
      priorities={[1, 2, 3]}
      priorityOf={(job) => frame.state.priorities[job]!}
      onPop={() => act('pop')}
      onAdd={(priority) => act('add', priority)}
    />
  ),
  Actions: ({ act }) => (
    <Button main onClick={() => act('pop')}>
      ZPOPMIN
    </Button>
  ),
});
