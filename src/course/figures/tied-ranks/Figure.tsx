import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { PLAYERS, POINTS, tiedRanks, type TiedActions, type TiedState } from './scenario.ts';

type Props = PartProps<TiedState, TiedActions>;

/** The score of `dan`, and the next higher one if there is any. */
function findScores({ keys }: Props['frame']): { readonly own: number; readonly next: number | undefined } {
  const players = keys.sortedSet(BOARD);
  const own = players.find(({ member }) => member === 'dan')!.score;
  return { own, next: players.findLast(({ score }) => score > own)?.score };
}

function Actions({ frame, act }: Props): ReactNode {
  const { next } = findScores(frame);
  return (
    <Button main disabled={next === undefined} onClick={() => act('dan', next!)}>
      Move dan up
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
  startAgain(frame) {
    const { own, next } = findScores(frame);
    return next === undefined && ['dan', own === PLAYERS.dan ? POINTS.min : PLAYERS.dan];
  },
  Actions,
});
