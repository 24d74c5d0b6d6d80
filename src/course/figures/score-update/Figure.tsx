import { Button, Choice, Slider } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { POINTS, scoreUpdate, type ScoreUpdateActions, type ScoreUpdateState } from './scenario.ts';

type Props = PartProps<ScoreUpdateState, ScoreUpdateActions>;

function Actions({ frame, act }: Props): ReactNode {
  const { results, written } = frame.state;
  const next = results.findIndex((_, number) => !written.includes(number));
  return (
    <Button main disabled={next === -1} onClick={() => act('write', next)}>
      Write next result
    </Button>
  );
}

function Options({ frame: { state }, act }: Props): ReactNode {
  const { player, points } = state.results[state.written.at(-1)!]!;
  return (
    <>
      <Choice
        label="Board to use"
        options={{ last: 'Latest', best: 'Best', sum: 'Total', timed: 'Best + time' }}
        value={state.rule === 'earliest' ? 'timed' : state.rule}
        onChange={(rule) => act('rule', rule)}
      />
      <Slider
        label="Points in the latest result"
        text={`${player} scores ${points}`}
        min={POINTS.min}
        max={POINTS.max}
        step={5}
        value={points}
        onChange={(value) => act('points', value)}
      />
    </>
  );
}

export default defineFigure(scoreUpdate, {
  title: 'One result, three leaderboards',
  description:
    'Each game result is written to three boards. Plain ZADD overwrites a record, ZADD GT keeps it and ZINCRBY adds to it.',
  prompt: 'Write her next result. Which board loses her record?',
  keyCommands: ['ZADD', 'ZINCRBY'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  startAgain: ({ state }) => state.results.every((_, number) => state.written.includes(number)) && ['again'],
  Actions,
  Options,
});
