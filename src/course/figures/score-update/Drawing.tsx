import { Ground, Player } from '#ui/drawing/cast/index.ts';
import { anchor, Arrow, grid, KeyList, Label, Path } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { usePhases } from '../shared/drawings/use-phases.ts';
import { Board } from './Board.tsx';
import { isOpening, type Rule, type ScoreUpdateActions, type ScoreUpdateState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 390 };
/** `headroom` is for a board's heading and a crowned player on the tallest podium. */
const WIDE = { margin: 14, verdict: 60, headroom: 100, maxScale: 0.9 };
const NARROW = { margin: 4, verdict: 52, headroom: 86, maxScale: 0.66 };
/** The player whose game it is, who stands left of the middle to leave room for the result. */
const GAME = { feet: 44, offset: 52, scale: 0.76 };
/** The line that carries a result to every board. */
const BUS = 53;
const BOARDS = 70;
const NAMES_HEIGHT = 42;
/** The points that fill a board. Only the slider can take a total higher. */
const FULL = 185;

/**
 * One result goes to three boards, where the player's podium sinks, stays or grows. A podium that sinks leaves the
 * outline of the lost record. Then the players change places, and last of all the crown hops to the new leader.
 */
export function Drawing({
  frame,
  width,
  height,
  isNarrow,
}: DrawingProps<ScoreUpdateState, ScoreUpdateActions>): ReactNode {
  const { state } = frame;
  const [sorted, settled] = usePhases(frame);
  const { margin, verdict, headroom, maxScale } = isNarrow ? NARROW : WIDE;
  const floor = height - verdict;
  const rules: readonly Rule[] = [
    'last',
    state.rule === 'timed' || state.rule === 'earliest' ? state.rule : 'best',
    'sum',
  ];
  // The figure opens on the result that is about to be written.
  const isWaiting = isOpening(state);
  const number = isWaiting ? state.written.length : state.written.at(-1)!;
  const { player, points } = state.results[number]!;
  const box = grid(
    { x: margin, y: BOARDS, width: width - 2 * margin, height: floor - BOARDS },
    { columns: rules.length, gap: margin },
  );
  const top = Math.max(FULL, state.boards.sum[0]!.score);
  const y = scaleLinear([0, top], [floor - NAMES_HEIGHT, BOARDS + headroom]);
  const wire = { tone: isWaiting ? 'muted' : 'ink', dashed: isWaiting } as const;
  return (
    <>
      <Ground y={floor - NAMES_HEIGHT} />
      <Player name={player} label="" x={width / 2 - GAME.offset} y={GAME.feet} scale={GAME.scale} mood="calm" />
      <Label x={width / 2 - GAME.offset / 2} y={8} tone="ink">
        <b>{isWaiting ? `${player} is playing` : `${player} scores ${points}`}</b>
        <br />
        game {number + 1} of {state.results.length}
      </Label>
      <Path
        d={`M${width / 2},${GAME.feet + 2}V${BUS}M${anchor(box(0), 'top').x},${BUS}H${anchor(box(2), 'top').x}`}
        {...wire}
      />
      {rules.map((rule, index) => {
        const entrance = anchor(box(index), 'top', 3);
        return (
          <Fragment key={rule === 'last' || rule === 'sum' ? rule : 'best'}>
            <Arrow from={{ x: entrance.x, y: BUS }} to={entrance} {...wire} />
            <Board
              {...{ state, rule, player, y, maxScale }}
              sorted={sorted.state}
              settled={settled.state}
              box={box(index)}
            />
          </Fragment>
        );
      })}
      {top > FULL && (
        <Label x={anchor(box(1), 'top').x} y={BOARDS + 44} anchor="middle">
          Zoomed out
        </Label>
      )}
      <KeyList name={BOARD} label="The picked board, lowest score first" members={frame.keys.sortedSet(BOARD)} />
    </>
  );
}
