import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { zpopmin } from './scenario.ts';

export default defineFigure(zpopmin, {
  title: 'Three priorities, one sorted set',
  description:
    'One sorted set holds jobs of three priorities in a single line, ordered by priority and then by arrival number. `ZPOPMIN` removes the head and hands it to the worker.',
  prompt: 'Press ZPOPMIN to pop it.',
  keyCommands: ['ZPOPMIN', 'ZADD'],
  height: HEIGHT,
  Drawing,
  Actions({ frame, act }) {
    const isEmpty = frame.keys.sortedSet(MAIL.prioritized).length === 0;
    return (
      <Button main onClick={() => (isEmpty ? act('again') : act('pop'))}>
        {isEmpty ? 'Start again' : 'ZPOPMIN'}
      </Button>
    );
  },
});
