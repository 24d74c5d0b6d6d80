import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { MAIL } from '#engine/queue/index.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { nextRun, nextPoll, type NextRunActions, type NextRunState } from './scenario.ts';

type Props = PartProps<NextRunState, NextRunActions>;

const hasEnded = ({ state, keys }: Props['frame']): boolean =>
  nextPoll(state.now, keys.sortedSet(MAIL.delayed)[0]) === undefined;

function Actions({ frame, act, isMidway }: Props): ReactNode {
  return (
    <>
      <Button main disabled={!isMidway && hasEnded(frame)} onClick={() => act('take')}>
        Next run
      </Button>
      <Button onClick={() => act('declare')}>Redeploy</Button>
    </>
  );
}

export default defineFigure(nextRun, {
  title: 'Each run creates the next',
  description:
    'An hourly schedule has one delayed job, which waits above its due time on a time axis. The worker that takes it creates the next one an hour further along, so deleting the job breaks the chain.',
  prompt: 'Skip to the next run, or tap the job to delete it.',
  keyCommands: ['ZADD'],
  hasPlayer: true,
  scenery: 'timeline',
  height: HEIGHT,
  Drawing,
  startAgain: (frame) => hasEnded(frame) && ['again'],
  Actions,
});
