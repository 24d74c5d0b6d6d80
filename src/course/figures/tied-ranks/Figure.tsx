import { Button } from '#ui/controls/index.ts';
import { defineFigure, type PartProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { Drawing, HEIGHT } from './Drawing.tsx';
import { PLAYERS, POINTS, tiedRanks, type TiedActions, type TiedState } from './scenario.ts';

type Props = PartProps<TiedState, TiedActions>;

const scoreOfDan = ({ keys }: Props['frame']): number =>
  keys.sortedSet(BOARD).find(({ member }) => member === 'dan')!.score;

const isDanOnTop = (frame: Props['frame']): boolean => scoreOfDan(frame) === frame.keys.sortedSet(BOARD).at(-1)!.score;

function Actions({ frame, act }: Props): ReactNode {
  return (
    <Button main disabled={isDanOnTop(frame)} onClick={() => act('raise')}>
      Move dan up
    </Button>
  );
}

export default defineFigure(tiedRanks, {
  title: 'Three ways to rank a tie',
  description: 'Five players on podiums, with their ordinal, shared and dense ranks. Redis breaks ties by name.',
  prompt: 'Move `dan` up to 90. Where does he go in the tie?',
  followUp: (frame) => !isDanOnTop(frame) && 'Move `dan` up again, and compare the three ranks.',
  keyCommands: ['ZADD', 'ZREVRANK'],
  scenery: 'line',
  height: HEIGHT,
  Drawing,
  startAgain: (frame) => isDanOnTop(frame) && ['dan', scoreOfDan(frame) === PLAYERS.dan ? POINTS.min : PLAYERS.dan],
  Actions,
});
