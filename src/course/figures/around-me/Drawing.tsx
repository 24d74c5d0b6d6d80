import { JOB_SIZE, Player, Sprite, type Move } from '#ui/drawing/cast/index.ts';
import { Arrow, Handle, JobButton, KeyList, Label, Path, Slot } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count, list } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { MovingBox } from '../shared/drawings/MovingBox.tsx';
import { byName, rankIn } from '../shared/drawings/standings.ts';
import { usePhases } from '../shared/drawings/use-phases.ts';
import { Page } from './Page.tsx';
import { isMissing, NAMES, type AroundActions, type AroundState } from './scenario.ts';
import './around-me.css';

export const HEIGHT = { wide: 424, narrow: 417 };
const TOP = 34;
const BOTTOM = 8;
/** How many negative indexes are drawn above the board. */
const OVERHANG = 2;
const HANDLE = { width: 26, height: 56 };
/** Where each column is, in px. `edge` is the right edge of the window. */
const WIDE = { margin: 14, ranks: 68, faces: 100, formula: 134, markers: 212, edge: 284, scale: 0.74 };
const NARROW = { margin: 4, ranks: 48, faces: 69, formula: 100, markers: 127, edge: 184, scale: 0.66 };
const SLIDE: Move = { ms: 400 };
const WRAP_MS = 700;

const signed = (index: number): string => String(index).replace('-', '−');

/**
 * A window slides along the board to the player whose page is opened. If it sticks out at the top, its start follows
 * an arrow round to the end of the board and lands after its stop. Only then does the page change.
 */
export function Drawing({ frame, act, width, height, isNarrow }: DrawingProps<AroundState, AroundActions>): ReactNode {
  const [slid, settled] = usePhases(frame);
  const { player, shown, rank, first, side } = frame.state;
  const players = frame.keys.sortedSet(BOARD);
  const hasSlid = slid === frame;
  const top = Math.max(first, -OVERHANG);
  const start = first < 0 ? players.length + first : first;
  const stop = Math.min(rank + side, players.length - 1);
  const tone = hasSlid ? (isMissing(frame.state) ? 'lost' : 'success') : 'ink';

  const { margin, ranks, faces, formula, markers, edge, scale } = isNarrow ? NARROW : WIDE;
  const row = (height - TOP - BOTTOM) / (OVERHANG + players.length);
  const y = (index: number): number => TOP + (OVERHANG + index + 0.5) * row;
  const size = scale * JOB_SIZE.height;
  const feetIn = ({ keys }: typeof frame, name: string): number => y(rankIn(keys.sortedSet(BOARD), name)) + size / 2;
  const page = { x: width * 0.72, y: TOP, width: width * 0.28 - margin, height: height - TOP - BOTTOM };
  const left = margin + HANDLE.width / 2;
  const turn = edge + Math.min((page.x - edge) / 2, 18) + 4;
  const gap = page.x - turn - 12;
  const middle = y((top + stop) / 2);
  // The two markers share a row if the start wraps round to the stop.
  const spread = start === stop ? 9 : 0;
  const wrap: Move = {
    ms: WRAP_MS,
    from: { y: y(top) },
    route: (from, to) => [from, { x: edge, y: from.y }, { x: edge, y: to.y }, to],
  };
  return (
    <>
      <Label x={margin + 4} y={8} tone="ink" strong>
        Leaderboard
      </Label>
      <Label x={formula} y={8} tone={hasSlid && first < 0 ? 'lost' : 'muted'} strong={first < 0}>
        start = {first === rank - side ? `rank ${rank} − ${side}` : `max(${rank} − ${side}, 0)`} = {signed(first)}
      </Label>
      <MovingBox
        box={{ x: left, y: y(top - 0.5), width: edge - left, height: (stop - top + 1) * row }}
        move={SLIDE}
        className="item range-window"
        data-tone={tone}
      />
      {range(-OVERHANG, players.length).map((index) => (
        <Label key={index} x={ranks} y={y(index) - 9} anchor="end" strong={index >= 0} isSilent>
          {signed(index)}
        </Label>
      ))}
      {range(-OVERHANG, 0).map((index) => (
        <Slot key={index} x={faces - size / 2} y={y(index) - size * 0.4} width={markers - faces} height={size * 0.8} />
      ))}
      <Sprite x={markers} y={y(top)} move={SLIDE} className="range-marker">
        <b data-tone={tone} aria-hidden="true">
          start {hasSlid && signed(first)}
        </b>
      </Sprite>
      <Sprite x={markers} y={y(stop) + spread} move={SLIDE} className="range-marker">
        <b data-tone={tone} aria-hidden="true">
          stop {hasSlid && rank + side}
        </b>
      </Sprite>
      {hasSlid && first < 0 && (
        <>
          <Path
            d={`M${edge},${y(top)}H${turn - 10}q10,0 10,10V${y(start) - 10}q0,10 -10,10`}
            tone="lost"
            weight={2.5}
          />
          <Arrow from={{ x: turn - 10, y: y(start) }} to={{ x: edge - 4, y: y(start) }} tone="lost" weight={2.5} />
          <Sprite x={markers} y={y(start) - spread} move={wrap} className="range-marker is-wrapped">
            <b aria-hidden="true">start {settled === frame ? start : signed(first)}</b>
          </Sprite>
          {settled === frame && gap > 42 && (
            <Label x={turn + 8} y={y((top + start) / 2) - 36} width={gap} tone="lost">
              {signed(first)} counts from the end
              {gap > 70 && (
                <b className="range-sum">
                  {players.length} players − {-first} = {start}
                </b>
              )}
            </Label>
          )}
        </>
      )}
      {hasSlid && first >= 0 && (
        <Arrow from={{ x: edge, y: middle }} to={{ x: page.x - 3, y: middle }} tone={tone} weight={2.5} />
      )}
      {/* The value is negated so that the Up key moves the window up. */}
      <Handle
        x={margin}
        {...HANDLE}
        label="Window"
        text={`around ${player}`}
        min={1 - NAMES.length}
        max={0}
        value={-NAMES.indexOf(player)}
        scale={scaleLinear([0, -1], [y(0), y(1)])}
        onChange={(value) => act('slide', NAMES[Math.abs(value)]!)}
      />
      {byName(players).map(({ member, score }) => (
        <Player
          key={member}
          name={member}
          detail={isNarrow ? score : count(score, 'point')}
          side="right"
          x={faces}
          y={feetIn(frame, member)}
          scale={scale}
          mood={member === settled.state.player ? (isMissing(settled.state) ? 'unhappy' : 'happy') : 'calm'}
          isMarked={member === player}
        >
          <JobButton label={`Open ${member}’s page`} icon="look" onPress={() => act('open', member)} />
        </Player>
      ))}
      <Page state={settled.state} box={page} scale={scale} feetOf={(name) => feetIn(settled, name)} />
      <KeyList
        name={BOARD}
        label="Leaderboard, lowest score first"
        members={players}
        describe={({ member, score }) => `${count(score, 'point')}, rank ${rankIn(players, member)}`}
      />
      <p className="visually-hidden">
        {player}’s page asks for ranks {start} to {rank + side}, and{' '}
        {shown.length > 0 ? `lists ${list(shown)}` : 'is empty'}.
      </p>
    </>
  );
}
