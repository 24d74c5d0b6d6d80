import { JOB_SIZE, Nameplate, Player } from '#ui/drawing/cast/index.ts';
import { Arrow, Label, Lane, Stage, useStage } from '#ui/drawing/index.ts';
import { pairs } from 'd3-array';
import { scaleBand } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { PLAYERS } from './scenario.ts';

const MEMBERS = Object.entries(PLAYERS).toSorted(([, a], [, b]) => a - b);
/** The positions that each level links, top level first. Position 0 is the list's header. */
const LEVELS = [
  [0, 3],
  [0, 2, 3, 5],
  [0, 1, 2, 3, 4, 5, 6],
];
/** The position that the search jumps to on each level. */
const ROUTE = [3, 5];
const TOWER = 14;
const FLOOR = 128;
const SCALE = 0.72;
const FEET = FLOOR + SCALE * JOB_SIZE.height + 2;
const y = (level: number): number => 26 + 40 * level;

/** A static illustration of a rank lookup. */
export function SkipList(): ReactNode {
  return (
    <div className="not-content">
      <div
        role="img"
        aria-label="Six players linked in score order. The search jumps three positions to dan, then two more to bob."
        data-search-ignore
      >
        <Stage height={FEET + 44}>{() => <Links />}</Stage>
      </div>
      <p>
        <small>
          <b>Illustration.</b> Two jumps reach <code>bob</code>, who is fifth from the bottom (3 + 2). Redis chooses the
          shortcuts at random, and only builds a skip list for larger sets.
        </small>
      </p>
    </div>
  );
}

function Links(): ReactNode {
  const positions = LEVELS.at(-1)!;
  const x = scaleBand(positions, [0, useStage().width]).paddingInner(0.12);
  const middle = (position: number): number => x(position)! + x.bandwidth() / 2;
  return (
    <>
      {positions.map((position) => {
        const top = y(LEVELS.findIndex((level) => level.includes(position))) - 12;
        const tone = position === 0 || ROUTE.includes(position) ? 'success' : 'muted';
        return (
          <Lane
            key={position}
            x={middle(position) - TOWER / 2}
            y={top}
            width={TOWER}
            height={FLOOR - top}
            tone={tone}
          />
        );
      })}
      {LEVELS.flatMap((stops, level) =>
        pairs(stops, (from, to) => {
          const isFollowed = ROUTE[level] === to;
          const tone = isFollowed ? 'success' : 'muted';
          return (
            <Fragment key={`${from} ${to} ${stops.length}`}>
              <Arrow
                from={{ x: middle(from) + TOWER / 2, y: y(level) }}
                to={{ x: middle(to) - TOWER / 2 - 2, y: y(level) }}
                tone={tone}
                weight={isFollowed ? 3 : 1}
              />
              <Label
                x={(middle(from) + middle(to)) / 2}
                y={y(level) - 22}
                anchor="middle"
                tone={tone}
                strong={isFollowed}
              >
                {isFollowed && 'jump '}
                {to - from}
              </Label>
            </Fragment>
          );
        }),
      )}
      <Label x={middle(0)} y={FLOOR + 12} anchor="middle" isSilent>
        start
      </Label>
      {MEMBERS.map(([name, points], rank) => (
        <Fragment key={name}>
          <Player
            name={name}
            label=""
            x={middle(rank + 1)}
            y={FEET}
            scale={SCALE}
            mood={ROUTE.at(-1) === rank + 1 ? 'happy' : 'calm'}
          />
          <Nameplate name={name} x={middle(rank + 1)} y={FEET}>
            {points}
          </Nameplate>
        </Fragment>
      ))}
    </>
  );
}
