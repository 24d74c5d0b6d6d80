import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing } from './Drawing.tsx';
import { HEIGHT } from './layout.ts';
import { zpopminHead } from './scenario.ts';

export default defineFigure(zpopminHead, {
  title: 'The wait list comes first',
  description:
    'A worker takes jobs from the wait list and from the sorted set. A gate keeps the sorted set closed until the wait list is empty.',
  prompt: 'Take the next job.',
  keyCommands: ['RPOPLPUSH', 'ZPOPMIN', 'ZADD'],
  height: HEIGHT,
  Drawing,
  Actions({ frame: { keys }, act }) {
    // The counter outlives the last prioritized job, so one more take still has something to show.
    const isFinished = keys.list(MAIL.wait).length === 0 && keys.string(MAIL.pc) === undefined;
    return (
      <Button main onClick={() => (isFinished ? act('again') : act('pop'))}>
        {isFinished ? 'Start again' : 'Take the next job'}
      </Button>
    );
  },
});
