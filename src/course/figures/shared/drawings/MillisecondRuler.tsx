import { Item, type Rect } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import './millisecond-ruler.css';

export const RULER_HEIGHT = 26;
export const TILE_HEIGHT = 24;

interface RulerProps {
  readonly y: number;
  /** How far up an occupied millisecond is tinted. Defaults to the top of the stage. */
  readonly top?: number;
  /** They share the stage's width equally. */
  readonly milliseconds: readonly { readonly label: string; readonly isOccupied: boolean }[];
}

/** The time axis, magnified until each millisecond has room for jobs. */
export function MillisecondRuler({ y, top = 0, milliseconds }: RulerProps): ReactNode {
  return (
    <div className="millisecond-ruler" aria-hidden="true" style={{ top, height: y + RULER_HEIGHT - top }}>
      {milliseconds.map(({ label, isOccupied }, index) => (
        // oxlint-disable-next-line react/no-array-index-key -- a column stays put when the ruler scrolls
        <div key={index} className={isOccupied ? 'is-occupied' : undefined}>
          <span style={{ height: RULER_HEIGHT }}>{label}</span>
        </div>
      ))}
    </div>
  );
}

interface TileProps extends Omit<Rect, 'height'> {
  readonly isTaken: boolean;
  readonly children: ReactNode;
}

/** A tie-breaker, centred on `x`. It looks like a stamp once a job has taken it. */
export function Tile({ x, y, width, isTaken, children }: TileProps): ReactNode {
  const className = isTaken ? 'tie-breaker-tile is-taken' : 'tie-breaker-tile';
  return (
    <Item x={x - width / 2} y={y} width={width} height={TILE_HEIGHT} className={className} instant>
      <span aria-hidden="true">{children}</span>
    </Item>
  );
}
