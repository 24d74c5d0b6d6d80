import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { KEY, smallestFirst } from './scenario.ts';

export default defineFigure(smallestFirst, {
  title: 'The smallest score runs first',
  description:
    'Five jobs line up for a worker, each standing on a block as tall as its score, from 1 to 10. Changing a score reorders them, and the worker always takes the lowest. A customer stays locked out until the `password` job has run.',
  prompt: 'Drag its score down.',
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  Actions: ({ frame, act }) => {
    const isEmpty = frame.keys.sortedSet(KEY).length === 0;
    return (
      <Button main onClick={() => act(isEmpty ? 'again' : 'run')}>
        {isEmpty ? 'Start again' : 'Run next job'}
      </Button>
    );
  },
});
