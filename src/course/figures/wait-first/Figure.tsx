import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { defineFigure } from '#ui/figure/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { waitFirst } from './scenario.ts';
import { SimpleCard } from './simple-forms.tsx';

export default defineFigure(waitFirst, {
  title: 'The wait list comes first',
  description:
    'The wait list and the sorted set each have their own route to the worker. A barrier holds back the sorted set, and opens only while the wait list is empty.',
  prompt: 'Take the next job.',
  keyCommands: ['ZPOPMIN', 'RPOPLPUSH', 'ZADD'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  SimpleCard,
  // The counter outlives the last prioritized job, so one more take still has something to show.
  startAgain: ({ keys }) => keys.list(MAIL.wait).length === 0 && keys.string(MAIL.pc) === undefined && ['again'],
  Actions({ act }) {
    return (
      <>
        <Button main onClick={() => act('pop')}>
          Take next
        </Button>
        <Button onClick={() => act('add', 0)}>Add to wait</Button>
      </>
    );
  },
  Options: ({ act }) => <Button onClick={() => act('add', 1)}>Add a priority 1 job</Button>,
});
