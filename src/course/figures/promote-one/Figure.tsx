import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing } from './Drawing.tsx';
import { promoteOne, type PromoteActions, type PromoteState } from './scenario.ts';

type Props = PartProps<PromoteState, PromoteActions>;

function Actions({ act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('promote', 'alert')}>
        Promote alert
      </Button>
      <Button onClick={() => act('all')}>Promote all</Button>
    </>
  );
}

export default defineFigure(promoteOne, {
  title: 'Promoting one job early',
  description:
    'An operator moves one job out of the delayed set by name, before it is due. It joins the wait list or the prioritized set, and waits for its turn at the worker.',
  prompt: 'Promote `alert`. Does it run next?',
  keyCommands: ['ZREM', 'ZADD', 'LPUSH'],
  scenery: 'line',
  height: { wide: 424, narrow: 416 },
  Drawing,
  // The second press is refused, which is part of the story. After that there is nothing left to show.
  startAgain: ({ state }) => Boolean(state.refused) && ['again'],
  Actions,
});
