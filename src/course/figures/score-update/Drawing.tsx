import { Actor, anchor, Arrow, grid, KeyList, Label, Path, Result } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { Board } from './Board.tsx';
import { isOpening, pointsIn, type Rule, type ScoreUpdateActions, type ScoreUpdateState } from './scenario.ts';
import { latestWrite } from './write.ts';

export const HEIGHT = 416;
const GAME = { y: 0, width: 250, height: 36 };
/** The line that carries a result to every board. */
const BUS = 46;
const BOARDS = { x: 0, y: 66, height: 298 };
/** The points that fill a board. Only the slider can take a total higher. */
const FULL = 185;

export function Drawing({ frame, width }: DrawingProps<ScoreUpdateState, ScoreUpdateActions>): ReactNode {
  const { state } = frame;
  const rules: readonly Rule[] = ['last', state.rule === 'earliest' ? 'earliest' : 'best', 'sum'];
  // The figure opens on the result that is about to be written.
  const isWaiting = isOpening(state);
  const number = isWaiting ? state.written.length : state.written.at(-1)!;
  const { player, points } = state.results[number]!;
  const box = grid({ ...BOARDS, width }, { columns: rules.length, gap: width * 0.02 });
  const top = Math.max(FULL, state.boards.sum[0]!.score);
  const y = scaleLinear([0, top], [BOARDS.y + BOARDS.height - 46, BOARDS.y + 70]);
  const wire = { tone: isWaiting ? 'muted' : 'ink', dashed: isWaiting } as const;
  return (
    <>
      <Actor
        kind="user"
        name={isWaiting ? `${player} is playing` : `${player} scores ${points}`}
        status={`game ${number + 1} of ${state.results.length}`}
        x={(width - GAME.width) / 2}
        {...GAME}
        inline
      />
      <Path
        d={`M${width / 2},${GAME.height}V${BUS}M${anchor(box(0), 'top').x},${BUS}H${anchor(box(2), 'top').x}`}
        {...wire}
      />
      {rules.map((rule, index) => {
        const entrance = anchor(box(index), 'top', 3);
        const write = isWaiting ? undefined : latestWrite(state, rule);
        const { score } = state.boards[rule].find(({ member }) => member === player)!;
        return (
          <Fragment key={rule === 'earliest' ? 'best' : rule}>
            <Arrow from={{ x: entrance.x, y: BUS }} to={entrance} {...wire} />
            <Board {...{ state, rule, y, write }} box={box(index)} />
            <Result
              {...anchor(box(index), 'bottom', 4)}
              anchor="middle"
              tone={write?.tone}
              caption={write?.caption ?? 'so far'}
            >
              {player} {pointsIn(score, rule)}
            </Result>
          </Fragment>
        );
      })}
      {top > FULL && (
        <Label x={anchor(box(1), 'top').x} y={BOARDS.y + 48} anchor="middle">
          Zoomed out
        </Label>
      )}
      <KeyList name={BOARD} label="The picked board, lowest score first" members={frame.keys.sortedSet(BOARD)} />
    </>
  );
}
