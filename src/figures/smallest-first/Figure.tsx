import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { smallestFirst } from './scenario.ts';

export default defineFigure(smallestFirst, {
  title: 'The smallest score runs first',
  description:
    'Five jobs wait in a sorted set, each with a score from 1 to 10. Changing a score reorders them, and the worker always takes the smallest.',
  prompt: 'Drag its score to the left.',
  height: HEIGHT,
  Drawing,
  Actions: ({ act }) => (
    <Button main onClick={() => act('run')}>
      Run next job
    </Button>
  ),
});
