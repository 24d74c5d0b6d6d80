import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { board, NEWCOMERS, POINTS, type BoardActions, type BoardState } from './scenario.ts';

type Props = PartProps<BoardState, BoardActions>;

function Actions({ frame, act }: Props): ReactNode {
  const players = frame.keys.sortedSet(BOARD);
  const newcomer = NEWCOMERS.find((player) => !players.some(({ member }) => member === player));
  // The scores are close, so the player in fifth place has several others to overtake.
  const chaser = players.at(-5)!.member;
  return (
    <>
      <Button main style={{ minWidth: '11em' }} onClick={() => act('score', chaser)}>
        Give {chaser} {POINTS} points
      </Button>
      <Button disabled={!newcomer} onClick={() => act('score', newcomer!)}>
        Add player
      </Button>
    </>
  );
}

export default defineFigure(board, {
  title: 'One write, many new ranks',
  description: 'A leaderboard ordered by points. Updating one score changes the rank of every player it passes.',
  prompt: 'Give `eve` 10 points, or tap any player.',
  keyCommands: ['ZINCRBY', 'ZREVRANK'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  Actions,
});
