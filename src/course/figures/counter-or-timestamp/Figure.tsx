import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { counterOrTimestamp, timestampsTie } from './scenario.ts';

export default defineFigure(counterOrTimestamp, {
  title: 'Two jobs in one millisecond',
  description:
    'Two jobs arrive on a timeline of three milliseconds, and two tie-breakers are compared side by side. Within one millisecond the timestamps tie and the jobs run in name order. A counter always keeps them in arrival order.',
  prompt: 'Move them apart, or drag either job.',
  keyCommands: ['INCR', 'ZADD'],
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions({ frame, act }) {
    const isTied = timestampsTie(frame.state);
    return (
      <Button main onClick={() => act('apart', isTied ? 'next' : 'same')}>
        {isTied ? 'Move them apart' : 'Move them together'}
      </Button>
    );
  },
});
