import { least } from 'd3-array';
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { useEnabled } from '../controls/lock.ts';
import { hideHint, showHint } from './hint.ts';
import type { Point, Scale } from './types.ts';
import { useDrag } from './use-drag.ts';

export interface Drag {
  /** The slider's accessible name. */
  readonly label: string;
  /** The value as screen readers should announce it. */
  readonly text: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  /** Defaults to 1. */
  readonly step?: number;
  /** Maps values to px. A drag keeps the scale it started with. */
  readonly scale: Scale;
  /** Defaults to `x`. */
  readonly axis?: 'x' | 'y';
  /** Values that a pointer snaps to when it is near one. Keys and arrows ignore them. */
  readonly snapTo?: readonly number[] | undefined;
  /**
   * A finger scrolls the page from a vertical handle unless it has tapped it first. While a prompt asks for the drag, set
   * this to the directions that need no tap: `any` for a small handle, and `down` for a large one.
   */
  readonly firstDrag?: 'down' | 'any' | undefined;
  readonly onChange: (value: number) => void;
}

interface DragInputProps extends Drag {
  readonly onDraggingChange?: (isDragging: boolean) => void;
  /** Reports when the reader points at it, taps it or focuses it, and when they move on or finish a drag. */
  readonly onPointedChange?: (isPointed: boolean) => void;
  /** The parent has an arrow on its left and on its right. A tap on one moves the value by this much. */
  readonly nudge?: number;
  /** Marks it as the primary action of a figure that has no button. */
  readonly isOnlyControl?: boolean;
  /**
   * Areas outside the parent that start the same drag. A tap on one changes nothing, unless it has the class
   * `drag-track`, which brings the value to the pointer. A track's left edge must be at 0 px on `scale`.
   */
  readonly children?: ReactNode;
}

/** The share of the parent's width that each arrow takes. */
const ARROW_SHARE = 0.3;
/** How near to a value in `snapTo` a pointer snaps, in px. */
const SNAP_DISTANCE = 10;

/** -1 on the left arrow, 1 on the right one, and otherwise 0. */
function findArrow(handle: Element, clientX: number): number {
  const { x, width } = handle.getBoundingClientRect();
  const share = (clientX - x) / width;
  return Number(share > 1 - ARROW_SHARE) - Number(share < ARROW_SHARE);
}

/** Measures how much the drawing is scaled on screen. A large text size enlarges it, and a dock can shrink it. */
function measureZoom(handle: Element): number {
  const layout = handle.closest<HTMLElement>('.drawing-layout')!;
  return layout.getBoundingClientRect().width / layout.offsetWidth;
}

/** Returns the bounds of the track that a pointer landed on, if any. */
const findTrack = (target: EventTarget): DOMRect | undefined =>
  (target as Element).closest('.drag-track')?.getBoundingClientRect();

/** Makes its parent draggable. Keyboards and screen readers get a native slider. */
export function DragInput(props: DragInputProps): ReactNode {
  const { label, text, value, min, max, step = 1, scale, axis = 'x', onChange, onDraggingChange } = props;
  const { nudge, snapTo = [], firstDrag, isOnlyControl, onPointedChange, children } = props;
  const isEnabled = useEnabled();
  const handle = useRef<HTMLSpanElement>(null);
  /** Where the drag began, on the scale that it began with. */
  const origin = useRef<{ readonly position: number; readonly scale: Scale }>(undefined);
  const zoom = useRef(1);
  // A tap lets a finger make one vertical drag.
  const [isArmed, setArmed] = useState(false);
  useEffect(() => {
    if (!isArmed) return;
    const disarm = (): void => setArmed(false);
    addEventListener('scroll', disarm);
    return () => removeEventListener('scroll', disarm);
  }, [isArmed]);

  /** Moves to the nearest step, and returns whether that changed the value. */
  function change(target: number): boolean {
    const next = Math.min(Math.max(min + Math.round((target - min) / step) * step, min), max);
    if (next !== value) onChange(next);
    return next !== value;
  }
  /** Moves `distance` screen px from the drag's origin, and snaps to a nearby value in `snapTo`. */
  function moveBy(distance: number): void {
    const start = (origin.current ??= { position: scale(value), scale });
    const position = start.position + distance / zoom.current;
    const distanceTo = (stop: number): number => Math.abs(start.scale(stop) - position);
    const near = snapTo.filter((stop) => distanceTo(stop) <= SNAP_DISTANCE);
    change(least(near, distanceTo) ?? start.scale.invert(position));
  }
  const startDrag = useDrag({
    isDrag: ({ x, y }: Point) =>
      axis === 'x' ? Math.abs(x) > Math.abs(y) : isArmed || firstDrag === 'any' || (firstDrag === 'down' && y > 0),
    onStart({ target, x }) {
      hideHint();
      handle.current!.querySelector('input')!.focus({ preventScroll: true });
      zoom.current = measureZoom(handle.current!);
      const track = findTrack(target);
      origin.current = track && { position: (x - track.x) / zoom.current, scale };
      onDraggingChange?.(true);
      onPointedChange?.(true);
    },
    // Only a press on a track has an origin before the pointer moves.
    onPress: () => origin.current && moveBy(0),
    onMove(offset) {
      setArmed(false);
      moveBy(offset[axis]);
    },
    onTap({ clientX, pointerType, target }) {
      const arrow = nudge && target === handle.current ? findArrow(handle.current!, clientX) : 0;
      const hasChanged = arrow !== 0 && change(value + arrow * Math.sign(scale(max) - scale(min)) * nudge!);
      if (axis === 'y' && !hasChanged) showHint(handle.current!, 'Drag it up or down');
      setArmed(axis === 'y' && pointerType !== 'mouse');
    },
    onEnd() {
      onDraggingChange?.(false);
      // The input keeps the focus after a drag, so whatever the drag revealed would stay and cover the result.
      if (origin.current) onPointedChange?.(false);
    },
    onScroll: () => axis === 'y' && showHint(handle.current!, 'Tap it first, then drag'),
  });

  return (
    <span
      ref={handle}
      className="drag-input"
      data-axis={axis}
      data-touch={isArmed ? 'armed' : firstDrag}
      onPointerDown={(event) => {
        // Browsers redirect a near miss to the track, but a tap on a label below it should change nothing.
        if (isEnabled && event.clientY <= (findTrack(event.target)?.bottom ?? Infinity)) startDrag(event);
      }}
      onPointerEnter={({ pointerType }) => pointerType === 'mouse' && onPointedChange?.(true)}
      onPointerLeave={({ pointerType }) => pointerType === 'mouse' && onPointedChange?.(false)}
    >
      <input
        type="range"
        data-main={isOnlyControl || undefined}
        aria-label={label}
        aria-valuetext={text}
        {...{ value, min, max, step }}
        disabled={!isEnabled}
        onChange={(event) => onChange(event.currentTarget.valueAsNumber)}
        onKeyDown={({ key }) => {
          hideHint();
          onPointedChange?.(key !== 'Escape');
        }}
        onFocus={() => onPointedChange?.(true)}
        onBlur={() => {
          setArmed(false);
          onPointedChange?.(false);
        }}
      />
      {children}
    </span>
  );
}
