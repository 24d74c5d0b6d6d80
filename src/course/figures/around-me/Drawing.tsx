import { Actor, Arrow, Handle, Job, KeyList, Label, Lane, Path, Result, Slot } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { BOARD } from '../shared/data/players.ts';
import { isMissing, NAMES, type AroundActions, type AroundState } from './scenario.ts';

const TOP = 28;
const ROW = 43;
/** How many negative indexes are drawn above the board. */
const OVERHANG = 2;
const CARD_HEIGHT = 30;
const HANDLE = { x: 0, width: 26, height: 56 };
/** Where the cards and the formula start, and the room for “start −2”, in px. */
const WIDE = { cardX: 64, formulaX: 130, markerWidth: 72, hasRoom: true };
const NARROW = { cardX: 52, formulaX: 100, markerWidth: 58, hasRoom: false };
export const HEIGHT = TOP + (OVERHANG + NAMES.length) * ROW + 2;

/** The middle of a rank's row. */
const y = scaleLinear([-OVERHANG, 1 - OVERHANG], [TOP + ROW / 2, TOP + 1.5 * ROW]);
const signed = (index: number): string => String(index).replace('-', '−');

export function Drawing({ frame, act, width, isNarrow }: DrawingProps<AroundState, AroundActions>): ReactNode {
  const { player, shown, rank, first, side } = frame.state;
  const players = frame.keys.sortedSet(BOARD);
  const rankOf = (name: string): number => players.length - 1 - players.findIndex(({ member }) => member === name);
  const isWrapped = first < 0;
  const top = Math.max(first, -OVERHANG);
  const start = isWrapped ? players.length + first : first;
  const stop = Math.min(rank + side, players.length - 1);
  const isBroken = isMissing(frame.state);
  const tone = isBroken ? 'lost' : 'success';
  const { cardX, formulaX, markerWidth, hasRoom } = isNarrow ? NARROW : WIDE;
  const card = { x: cardX, width: width * 0.22, height: CARD_HEIGHT };
  const page = { x: width * 0.73, width: width * 0.27 };
  const markers = card.x + card.width + 10;
  const edge = markers + markerWidth;
  const turn = Math.min(page.x - 5, edge + 48);
  const middle = (top + stop) / 2;
  const left = HANDLE.width / 2;
  const asked = { x: left, y: y(top) - ROW / 2, width: edge - left, height: (stop - top + 1) * ROW };
  return (
    <>
      <Label x={0} y={0} tone="ink" strong>
        Leaderboard
      </Label>
      <Label x={formulaX} y={0} tone={isWrapped ? 'lost' : 'muted'} strong={isWrapped}>
        start = {first === rank - side ? `rank ${rank} − ${side}` : `max(${rank} − ${side}, 0)`} = {signed(first)}
      </Label>
      <Lane {...asked} tone={tone} />
      <Lane {...asked} tone={tone} outlined />
      <Actor
        kind="user"
        name={hasRoom ? `${player}’s page` : player}
        status={isBroken ? <b>{hasRoom && `${player} is `}missing</b> : 'Near you'}
        tone={isBroken ? 'lost' : undefined}
        {...page}
        y={TOP}
        height={HEIGHT - TOP - 2}
      />
      {range(-OVERHANG, players.length).map((index) => (
        <Label key={index} x={card.x - 6} y={y(index) - 9} anchor="end" strong={index >= 0}>
          {signed(index)}
        </Label>
      ))}
      {range(-OVERHANG, 0).map((index) => (
        <Slot key={index} {...card} y={y(index) - CARD_HEIGHT / 2} />
      ))}
      <Label x={markers} y={y(top) - 9} tone={tone} strong>
        start {signed(first)}
      </Label>
      <Label x={markers} y={y(stop) - (start === stop ? 0 : 9)} tone={tone} strong>
        stop {rank + side}
      </Label>
      {isWrapped ? (
        <>
          <Label x={markers} y={y(start) - (start === stop ? 18 : 9)} tone="lost" strong>
            start {start}
          </Label>
          <Path
            d={`M${edge},${y(top)}H${turn - 10}q10,0 10,10V${y(start) - 10}q0,10 -10,10`}
            tone="lost"
            weight={2.5}
          />
          <Arrow from={{ x: turn - 10, y: y(start) }} to={{ x: edge - 8, y: y(start) }} tone="lost" weight={2.5} />
          {!hasRoom && turn - edge > 46 && (
            <Label x={turn - 5} y={y(top) + 8} anchor="end" tone="lost">
              wraps
            </Label>
          )}
          {hasRoom && (
            <Label x={turn + 10} y={y((top + start) / 2) - 27} width={page.x - turn - 18} tone="lost">
              A negative index counts from the end
            </Label>
          )}
        </>
      ) : (
        <Arrow from={{ x: edge, y: y(middle) }} to={{ x: page.x - 3, y: y(middle) }} tone={tone} weight={2.5} />
      )}
      {/* The value is negated so that the Up key moves the window up. */}
      <Handle
        {...HANDLE}
        label="Window"
        text={`around ${player}`}
        min={1 - NAMES.length}
        max={0}
        value={-NAMES.indexOf(player)}
        scale={scaleLinear([0, -1], [y(0), y(1)])}
        onChange={(value) => act('slide', NAMES[Math.abs(value)]!)}
      />
      <KeyList name={BOARD} label="Leaderboard, lowest score first" members={players}>
        {({ member, score }) => (
          <Job
            name={`${member} ${score}`}
            {...card}
            y={y(rankOf(member)) - CARD_HEIGHT / 2}
            isMarked={member === player}
            press={{ label: `Open ${member}’s page`, icon: 'look', onPress: () => act('open', member) }}
          />
        )}
      </KeyList>
      <div role="group" aria-label={`${player}’s page`}>
        {shown.map((name) => {
          const row = y(rankOf(name)) - CARD_HEIGHT / 2;
          return (
            <Job
              key={name}
              name={name}
              x={page.x + 10}
              y={row}
              width={page.width - 20}
              height={CARD_HEIGHT}
              from={{ x: card.x, y: row }}
              isMarked={name === player}
            />
          );
        })}
        {shown.length === 0 && (
          <Result
            x={page.x + page.width / 2}
            y={y(1)}
            width={page.width - 4}
            anchor="middle"
            tone="lost"
            caption="start is after stop"
          >
            Empty
          </Result>
        )}
      </div>
    </>
  );
}
