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
  const leader = players.findLast(({ score }) => score > dan.score);
  const canReturn = !leader && dan.score !== PLAYERS.dan;
  return (
    <Button main onClick={() => act('dan', leader?.score ?? (canReturn ? PLAYERS.dan : POINTS.min))}>
      Move dan {leader ? 'up' : 'back'}
    </Button>
  );
}

export default defineFigure(tiedRanks, {
  title: 'Three ways to rank a tie',
  description: 'Five players on podiums, with their ordinal, shared and dense ranks. Redis breaks ties by name.',
  prompt: 'Move `dan` up to tie with `ann`, or drag any player.',
  keyCommands: ['ZADD', 'ZREVRANK'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  Actions,
});
