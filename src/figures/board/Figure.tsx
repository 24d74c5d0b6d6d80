import type { ReactNode } from 'react';
import { Board, ROW, pointsAxis } from '#ui/Board.tsx';
import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/define-figure.tsx';
import { Stage } from '#ui/Stage.tsx';
import { BOARD } from '../players.ts';
import { NEWCOMERS, POINTS, board, type BoardActions, type BoardState } from './scenario.ts';

type Props = PartProps<BoardState, BoardActions>;

const MOST_PLAYERS = 8;
const HEIGHT = MOST_PLAYERS * ROW;

/** The points at which a line fills its row; where a player has more, all lines are shorter. */
const FULL = 150;

function Drawing({ frame, act }: Props): ReactNode {
  const players = frame.keys.sortedSet(BOARD);
  return (
    <Stage height={HEIGHT}>
      <Board
        dataKey={BOARD}
        members={players}
        top={0}
        toX={pointsAxis(Math.max(FULL, players.at(-1)!.score))}
        tapOf={(player) => ({ onTap: () => act('score', player), tapLabel: `${POINTS} points more` })}
      />
    </Stage>
  );
}

function Actions({ frame, act }: Props): ReactNode {
  const players = frame.keys.sortedSet(BOARD).map(({ member }) => member);
  const newcomer = NEWCOMERS.find((player) => !players.includes(player));
  return (
    <>
      <Button main onClick={() => act('score', players[0]!)}>
        The last player scores
      </Button>
      <Button disabled={!newcomer} onClick={() => act('score', newcomer!)}>
        A newcomer scores
      </Button>
    </>
  );
}

export default defineFigure(board, {
  title: 'A board of players',
  caption: `One sorted set, scored by points. Try this: tap a player, who gets ${POINTS} points, and see who moves.`,
  height: HEIGHT,
  Drawing,
  Actions,
});
