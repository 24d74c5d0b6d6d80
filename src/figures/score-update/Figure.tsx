import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { scoreUpdate, RESULTS, type ScoreUpdateActions, type ScoreUpdateState } from './scenario.ts';

type Props = PartProps<ScoreUpdateState, ScoreUpdateActions>;

function Actions({ frame, act }: Props): ReactNode {
  const next = RESULTS.findIndex((_, number) => !frame.state.written.includes(number));
  return (
    <Button main disabled={next === -1} onClick={() => act('write', next)}>
      Write next result
    </Button>
  );
}

export default defineFigure(scoreUpdate, {
  title: 'Same results, four leaderboards',
  description:
    'Each game result is written to four boards. Plain ZADD overwrites a record, ZADD GT keeps it and ZINCRBY adds to it.',
  prompt: 'Write her next result.',
  keyCommands: ['ZADD', 'ZINCRBY'],
  height: HEIGHT,
  Drawing,
  Actions,
});
