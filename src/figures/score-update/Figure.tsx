import type { ReactNode } from 'react';
import { Board, ROW, pointsAxis } from '#ui/Board.tsx';
import { Button, Choice } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Stage, StageLabel } from '#ui/Stage.tsx';
import { clockTime } from '#ui/words.ts';
import { BOARD } from '../players.ts';
import { unpackPoints } from './packed.ts';
import { RESULTS, pointsIn, scoreUpdate, type ScoreUpdateActions, type ScoreUpdateState } from './scenario.ts';
import './score-update.css';

type Props = PartProps<ScoreUpdateState, ScoreUpdateActions>;

const BOARD_TOP = 116;
const HEIGHT = BOARD_TOP + 3 * ROW;
const toX = pointsAxis(200);

function Drawing({ frame, act }: Props): ReactNode {
  const { rule, written } = frame.state;
  return (
    <Stage height={HEIGHT}>
      <StageLabel at={{ x: 0, y: 0 }}>Results, in the order in which the games ended</StageLabel>
      <ol className="results">
        {RESULTS.map(({ player, points, at }, number) => (
          <li key={at}>
            <Button disabled={written.includes(number)} onClick={() => act('write', number)}>
              {player} {points}
            </Button>
          </li>
        ))}
      </ol>
      <StageLabel at={{ x: 0, y: BOARD_TOP - 24 }}>{BOARD}</StageLabel>
      <Board
        dataKey={BOARD}
        members={frame.keys.sortedSet(BOARD)}
        top={BOARD_TOP}
        toX={(score) => toX(pointsIn(score, rule))}
        {...(rule === 'earliest' && { fieldsOf: pointsAndTime })}
      />
    </Stage>
  );
}

function pointsAndTime(score: number): string {
  const { points, at } = unpackPoints(score);
  return `${points} at ${clockTime(at * 1000)}`;
}

function Actions({ frame, act }: Props): ReactNode {
  const next = RESULTS.findIndex((_, number) => !frame.state.written.includes(number));
  return (
    <>
      <Button main disabled={next === -1} onClick={() => act('write', next)}>
        Write the next result
      </Button>
      <Choice
        label="Keep"
        options={scoreUpdate.actions.rule.params[0].labels}
        value={frame.state.rule}
        onChange={(rule) => act('rule', rule)}
      />
    </>
  );
}

export default defineFigure(scoreUpdate, {
  title: 'Seven results, four boards',
  caption: 'How a result is written decides what the board shows. Try this: write all results, then keep the best.',
  height: HEIGHT,
  Drawing,
  Actions,
});
