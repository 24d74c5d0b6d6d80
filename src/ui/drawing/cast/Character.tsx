import { useRef, type CSSProperties, type ReactNode } from 'react';
import { placement, useStage } from '../stage-context.ts';
import type { Point } from '../types.ts';
import type { JobState } from './job-shapes.ts';
import { Stamp } from './Stamp.tsx';
import { useLanded } from './use-landed.ts';
import { GLIDE, useMove, type Move } from './use-move.ts';

/** What a job looks like. It changes only when the job, or the job that affects it, has landed. */
export interface JobLook {
  readonly state: JobState;
  /** Full size is 1, or 52 × 50 px, and a small job is about 0.55. */
  readonly scale: number;
  /** The name as it is shown, if it has to be shortened. */
  readonly label?: string | undefined;
  /** Defaults to `above`. A small job has its labels on one side. */
  readonly side?: 'above' | 'left' | 'right' | undefined;
  /** Moves the labels sideways to make room for a neighbour's, in px. */
  readonly nudge?: number | undefined;
  /** A line after the name. It is updated live for as long as the state and the size stay the same. */
  readonly detail?: ReactNode;
  /** Puts the detail on the same line as the name. */
  readonly isInline?: boolean | undefined;
  /** A word before the name, such as `head`. A job loses it as it sets off. */
  readonly note?: string | undefined;
  /** Highlights the name of the job that the event is about. This does not wait for the landing. */
  readonly isMarked?: boolean | undefined;
  /** Draws it as a copy that a worker has read, while the job itself is somewhere else. */
  readonly isCopy?: boolean | undefined;
  /** The arrival number. */
  readonly stamp?: number | undefined;
}

export interface CharacterProps extends Point, JobLook {
  readonly name: string;
  readonly move?: Move | undefined;
  /** Hides its labels, because something covers them. */
  readonly isCovered?: boolean | undefined;
  /** Fades the job out on its way, because it is leaving the picture. */
  readonly isLeaving?: boolean | undefined;
  /** A `DragInput` or a `JobButton`, which covers the job's body. */
  readonly children?: ReactNode;
}

/** Labels can overflow the stage's left edge only within this many px of it. */
const NEAR_EDGE = 70;
/** How far an emerging character travels before its labels appear, in px. */
const CLEARANCE = 64;

/** What jobs and players share: a body with labels, which moves first and changes its look when it has landed. */
export function Character({
  name,
  x,
  y,
  move = GLIDE,
  isCovered,
  isLeaving,
  drawBody,
  children,
  ...current
}: CharacterProps & { readonly drawBody: (state: JobState) => ReactNode }): ReactNode {
  const stage = useStage();
  const element = useRef<HTMLDivElement>(null);
  const art = useRef<HTMLSpanElement>(null);
  const labels = useRef<HTMLSpanElement>(null);
  useMove(name, { x, y, scale: current.scale, opacity: isLeaving ? 0 : 1 }, move, (pose) => {
    if (!element.current || !art.current) return;
    Object.assign(element.current.style, placement(pose, stage), { opacity: pose.opacity < 1 ? pose.opacity : '' });
    element.current.toggleAttribute('data-moving', pose.x !== x || pose.y !== y);
    const travelled = Math.hypot(pose.x - (move.from?.x ?? x), pose.y - (move.from?.y ?? y));
    element.current.toggleAttribute('data-emerging', Boolean(move.isEmerging) && travelled < CLEARANCE);
    art.current.style.scale = String(pose.scale);
    labels.current?.style.setProperty('--drawn-scale', String(pose.scale));
    labels.current?.style.setProperty('--drawn-x', `${Math.min(Math.round(pose.x), NEAR_EDGE)}px`);
  });
  const key = [
    current.state,
    current.scale,
    current.side,
    current.note,
    current.stamp,
    current.isCopy,
    Boolean(current.detail),
  ].join();
  const landed = useLanded(current, key, name);
  const look = move.instant || move.isCut ? current : landed;
  const { state, scale, label = name, side = 'above', nudge, detail, isInline, note, stamp, isCopy } = look;
  return (
    <div
      ref={element}
      className={move.route || move.instant ? 'sprite is-lead' : 'sprite'}
      data-compact={move.isCompact || undefined}
      style={placement({ x, y }, stage)}
    >
      <div className="cast-job" data-job={name} data-side={side} style={{ '--scale': scale } as CSSProperties}>
        <span
          ref={labels}
          className={isInline ? 'job-labels is-inline' : 'job-labels'}
          style={nudge ? ({ '--nudge': `${Math.round(nudge)}px` } as CSSProperties) : undefined}
          data-covered={isCovered || undefined}
          aria-hidden="true"
        >
          {note && current.note && <small className="job-note">{note}</small>}
          <b className={current.isMarked ? 'is-marked' : undefined}>{label}</b>
          {detail && <span>{detail}</span>}
        </span>
        <span className={isCopy ? 'job-body is-copy' : 'job-body'}>
          <span ref={art} className="job-scaler" style={{ scale: current.scale }}>
            {drawBody(state)}
          </span>
          {stamp !== undefined && <Stamp number={stamp} />}
          {children}
        </span>
      </div>
    </div>
  );
}
