import { anchor, Arrow, grid, Handle, Job, KeyList, Label, Path } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { Board, RULES, toneOf } from './Board.tsx';
import { POINTS, type ScoreUpdateActions, type ScoreUpdateState } from './scenario.ts';

export const HEIGHT = { wide: 420, narrow: 424 };
const RESULTS_TOP = 22;
const RESULT_HEIGHT = 38;
/** The line from the latest result's card to its slider. */
const LINK = 67;
/** The middle of the slider, and the line that carries its result to every board. */
const RAIL = 90;
const BUS = 112;
const PILL = 132;

export function Drawing(props: DrawingProps<ScoreUpdateState, ScoreUpdateActions>): ReactNode {
  const { frame, act, width, height, isNarrow } = props;
  const { written, results } = frame.state;
  const latest = written.at(-1)!;
  const { player, points } = results[latest]!;
  const tone = toneOf(player);
  const card = grid(
    { x: 0, y: RESULTS_TOP, width: width - 6, height: RESULT_HEIGHT },
    { columns: results.length, gap: isNarrow ? 5 : 12 },
  );
  const x = scaleLinear([POINTS.min, POINTS.max], [PILL / 2, width - PILL / 2]);
  const box = isNarrow
    ? grid({ x: 16, y: BUS + 7, width: width - 16, height: height - BUS - 7 }, { rows: RULES.length, gap: 5 })
    : grid({ x: 0, y: BUS + 24, width, height: height - BUS - 24 }, { columns: RULES.length, gap: 10 });
  // Each board's branch of the bus.
  const branches = range(RULES.length).map((index) => {
    const { x: left, y: top, width: across, height: down } = box(index);
    return isNarrow
      ? { from: { x: 1, y: top + down / 2 }, to: { x: left - 2, y: top + down / 2 } }
      : { from: { x: left + across / 2, y: BUS }, to: { x: left + across / 2, y: top - 3 } };
  });
  const source = anchor(card(latest), 'bottom');
  const [first, last] = [branches[0]!.from, branches.at(-1)!.from];
  return (
    <>
      <Label x={0} y={0}>
        Game results, oldest first
      </Label>
      {results.map((result, number) => {
        const isWritten = written.includes(number);
        const label = `Write ${result.points} for ${result.player}`;
        return (
          <Job
            key={result.at}
            name={result.player}
            detail={result.points}
            {...card(number)}
            look={isWritten ? (number === latest ? 'filled' : undefined) : 'ghost'}
            tone={toneOf(result.player)}
            press={isWritten ? undefined : { label, onPress: () => act('write', number) }}
          />
        );
      })}
      <Path d={`M16,${RAIL}H${width - 30}`} weight={2} instant />
      {x(points) - PILL / 2 > 14 && (
        <Label x={0} y={RAIL - 9}>
          {POINTS.min}
        </Label>
      )}
      {x(points) + PILL / 2 < width - 28 && (
        <Label x={width} y={RAIL - 9} anchor="end">
          {POINTS.max}
        </Label>
      )}
      <Path
        d={`M${source.x},${source.y}V${LINK}H${x(points)}V${BUS}H${first.x}L${last.x},${last.y}`}
        tone={tone}
        weight={2}
        instant
      />
      <Handle
        label="Points in the latest result"
        text={`${player} scores ${points}`}
        {...POINTS}
        step={5}
        value={points}
        scale={x}
        y={RAIL - 15}
        width={PILL}
        onChange={(value) => act('points', value)}
      >
        {player} scores {points}
      </Handle>
      {RULES.map((rule, index) => (
        <Fragment key={rule}>
          <Arrow {...branches[index]!} tone={tone} instant />
          <Board {...props} rule={rule} box={box(index)} />
        </Fragment>
      ))}
      <KeyList name={BOARD} label="The picked board, lowest score first" members={frame.keys.sortedSet(BOARD)} />
    </>
  );
}
