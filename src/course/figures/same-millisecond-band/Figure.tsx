import { MAIL } from '#engine/queue/index.ts';
import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { sameMillisecondBand, type BandActions, type BandState } from './scenario.ts';

type Props = PartProps<BandState, BandActions>;

function Actions({ act }: Props): ReactNode {
  return (
    <>
      <Button main onClick={() => act('add')}>
        Add a job
      </Button>
      <Button onClick={() => act('fill')}>Fill it up</Button>
    </>
  );
}

export default defineFigure(sameMillisecondBand, {
  title: 'One millisecond, 4096 scores',
  description:
    'One millisecond of a timeline is magnified, and each job that is due in it stands on its tie-breaker. The producer’s next job gets the number after the highest one in use.',
  prompt: 'Add a job, or tap one to remove it.',
  followUp: ({ keys }) => keys.sortedSet(MAIL.delayed).length < 2 && 'Add a job that is due in the same millisecond.',
  keyCommands: ['ZADD'],
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  Actions,
});
