import { Crowd, Ghost, JOB_SIZE } from '#ui/drawing/cast/index.ts';
import { Label, type Rect } from '#ui/drawing/index.ts';
import { cross, range } from 'd3-array';
import type { ReactNode } from 'react';
import { Tile } from '../shared/drawings/MillisecondRuler.tsx';
import type { Cell } from './slots.ts';

const CROWD_PITCH = 15;

interface SeatProps extends Omit<Rect, 'height'> {
  readonly cell: Cell;
  readonly scale: number;
  /** Whether a higher tie-breaker is in use. */
  readonly isPassed: boolean;
  /** Whether the cell's job is standing on it yet. */
  readonly isTaken: boolean;
  /** Hides the count while a job flies past it. */
  readonly isInTheWay: boolean;
}

/** The tile that a job stands on, with an outline if it is free, or a count if it stands for several. */
export function Seat({
  cell: { slot, job, summary },
  scale,
  isPassed,
  isTaken,
  isInTheWay,
  x,
  y,
  width,
}: SeatProps): ReactNode {
  const tile = { x, y, width: width - 4 };
  const overhead = y - JOB_SIZE.height * scale - 19;
  if (!summary)
    return (
      <>
        <Tile {...tile} isTaken={isTaken}>
          {slot}
        </Tile>
        {!job && <Ghost x={x} y={y} scale={scale} />}
        {!job && isPassed && (
          <Label x={x} y={overhead} anchor="middle" isSilent>
            gap
          </Label>
        )}
      </>
    );
  const across = Math.floor(tile.width / CROWD_PITCH);
  // On a narrow tile, the count wraps and leaves no room for a crowd.
  const isRoomy = across > 4;
  const crowd = cross(range(isRoomy ? 2 : 0), range(across), (row, column) => ({
    x: x + (column - (across - 1) / 2) * CROWD_PITCH,
    y: y - 1 - row * CROWD_PITCH,
  }));
  return (
    <>
      <Tile {...tile} isTaken={isPassed}>
        …
      </Tile>
      {isPassed && <Crowd points={crowd.slice(0, Number.parseInt(summary))} state="waiting" size={CROWD_PITCH - 1} />}
      <Label x={x} y={isPassed || !isRoomy ? overhead - 2 : y - 40} width={width} anchor="middle">
        {!isInTheWay && summary}
      </Label>
    </>
  );
}
