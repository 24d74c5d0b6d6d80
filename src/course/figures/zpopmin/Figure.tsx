import { MAIL } from '#engine/queue/index.ts';
import { Button, ButtonGroup } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { zpopmin } from './scenario.ts';

export default defineFigure(zpopmin, {
  title: 'The smallest score goes first',
  description:
    'One sorted set holds jobs of three priorities in a single list, ordered by priority and then by arrival number. `ZPOPMIN` removes the head and hands it to the worker.',
  prompt: 'Press ZPOPMIN to pop it.',
  keyCommands: ['ZPOPMIN', 'ZADD'],
  height: HEIGHT,
  Drawing,
  Actions({ frame, act }) {
    const isEmpty = frame.keys.sortedSet(MAIL.prioritized).length === 0;
    return (
      <>
        <Button main onClick={() => (isEmpty ? act('again') : act('pop'))}>
          {isEmpty ? 'Start again' : 'ZPOPMIN'}
        </Button>
        <Button onClick={() => act('add', 1)}>Add urgent</Button>
      </>
    );
  },
  Options: ({ act }) => (
    <ButtonGroup label="Add a job with priority">
      {[1, 2, 3].map((tier) => (
        <Button key={tier} aria-label={`Add a job with priority ${tier}`} onClick={() => act('add', tier)}>
          {tier}
        </Button>
      ))}
    </ButtonGroup>
  ),
});
