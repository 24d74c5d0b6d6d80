import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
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
    'An operator moves one job out of the delayed set by name, before it is due. The others stay where they are.',
  prompt: 'Tap any delayed job to promote it.',
  keyCommands: ['ZREM', 'ZADD', 'LPUSH'],
  height: HEIGHT,
  Drawing,
  Actions,
});
