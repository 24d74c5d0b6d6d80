import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { KEY, smallestFirst, URGENT } from './scenario.ts';

const PROMPT = 'Drag the score of `password` down.';

export default defineFigure(smallestFirst, {
  title: 'The smallest score runs first',
  description:
    'Five jobs line up for a worker, each standing on a block as tall as its score, from 1 to 10. Changing a score reorders them, and the worker always takes the lowest. A customer stays locked out until the `password` job has run.',
  prompt: PROMPT,
  followUp: ({ keys }) => keys.sortedSet(KEY).findIndex(({ member }) => member === URGENT) > 0 && PROMPT,
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  startAgain: ({ keys }) => keys.sortedSet(KEY).length === 0 && ['again'],
  Actions: ({ act }) => (
    <Button main onClick={() => act('run')}>
      Run next job
    </Button>
  ),
});
