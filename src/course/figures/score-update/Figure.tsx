import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { scoreUpdate, type ScoreUpdateActions, type ScoreUpdateState } from './scenario.ts';

type Props = PartProps<ScoreUpdateState, ScoreUpdateActions>;

function Actions({ frame, act }: Props): ReactNode {
  const { results, written } = frame.state;
  const next = results.findIndex((_, number) => !written.includes(number));
  return (
    <Button main onClick={() => (next === -1 ? act('again') : act('write', next))}>
      {next === -1 ? 'Start again' : 'Write next result'}
    </Button>
  );
}

export default defineFigure(scoreUpdate, {
  title: 'Same results, four leaderboards',
  description:
    'Each game result is written to four boards. Plain ZADD overwrites a record, ZADD GT keeps it and ZINCRBY adds to it.',
  prompt: 'Write her next result, then drag its score.',
  keyCommands: ['ZADD', 'ZINCRBY'],
  height: HEIGHT,
  Drawing,
  Actions,
});
