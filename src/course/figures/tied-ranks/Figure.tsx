import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { PLAYERS, POINTS, tiedRanks, type TiedActions, type TiedState } from './scenario.ts';

type Props = PartProps<TiedState, TiedActions>;

function Actions({ frame, act }: Props): ReactNode {
  const players = frame.keys.sortedSet(BOARD);
  const dan = players.find(({ member }) => member === 'dan')!;
  const next = players.find(({ score }) => score > dan.score);
  const canReturn = !next && dan.score !== PLAYERS.dan;
  return (
    <Button main onClick={() => act('dan', next?.score ?? (canReturn ? PLAYERS.dan : POINTS.min))}>
      Move dan {next ? 'up' : 'back'}
    </Button>
  );
}

export default defineFigure(tiedRanks, {
  title: 'Three ways to rank a tie',
  description: 'Five players on a podium, with their ordinal, shared and dense ranks. Redis breaks ties by name.',
  prompt: 'Move `dan` up to join them, or drag any player.',
  keyCommands: ['ZADD', 'ZREVRANK'],
  height: HEIGHT,
  Drawing,
  Actions,
});
