import type { ReactNode } from 'react';
import { Label } from '../Label.tsx';
import { placement, useStage } from '../stage-context.ts';
import type { Tone } from '../tone.ts';
import type { Point, Rect } from '../types.ts';

/** The floor, from `y` to the bottom of the stage. Draw it first. */
export function Ground({ y }: Pick<Point, 'y'>): ReactNode {
  return <div className="stage-floor" style={{ top: y }} />;
}

/** A rounded area that holds jobs, such as one key. With `isDue`, it has the colour of the timeline's due zone. */
export function Tray({ isDue, ...box }: Rect & { readonly isDue?: boolean }): ReactNode {
  return <div className={isDue ? 'tray is-due' : 'tray'} style={placement(box, useStage())} />;
}

interface NameplateProps extends Point {
  readonly name: string;
  /** The colour of the status. */
  readonly tone?: Tone | undefined;
  /** What the character is doing. */
  readonly children?: ReactNode;
}

/** A character's name and status, under the point where it stands. The two lines take 36 px. */
export function Nameplate({ x, y, name, tone, children }: NameplateProps): ReactNode {
  return (
    <Label x={x} y={y + 1} anchor="middle" tone={tone}>
      <span className="nameplate">
        <b>{name}</b> {children}
      </span>
    </Label>
  );
}
