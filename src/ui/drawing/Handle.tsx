import { use, type ReactNode } from 'react';
import { DragInput, type Drag } from './DragInput.tsx';
import { PlayheadContext } from './motion.ts';
import { Timed } from './playhead.tsx';
import { useStage } from './stage-context.ts';
import type { Rect, Side } from './types.ts';

interface HandleOptions extends Omit<Drag, 'axis'> {
  /** Where the line from the pill ends, on either side of it. Defaults to no line. */
  readonly lineTo?: number | undefined;
  /** The pill's width in px: its text plus 40. Defaults to 140. */
  readonly width?: number;
  /** Defaults to 30. */
  readonly height?: number;
  /** The value at a time, for a handle that moves during playback. */
  readonly valueAt?: (time: number) => number;
  readonly children?: ReactNode;
}

const clamp = (value: number, max: number): number => Math.min(Math.max(value, 0), max);

/** A pill that the reader drags along a scale. `y` is its top, or `x` its left edge if it moves vertically. */
export function Handle(props: HandleOptions & Side): ReactNode {
  const { x, y = 0, lineTo, width = 140, height = 30, valueAt, children, ...drag } = props;
  const { min, max, step = 1 } = drag;
  const stage = useStage();
  const playhead = use(PlayheadContext);
  const positionAt = (time: number): number => drag.scale(valueAt?.(time) ?? drag.value);
  const pill = (time: number): Rect =>
    x === undefined
      ? { x: clamp(positionAt(time) - width / 2, stage.width - width), y, width, height }
      : { x, y: clamp(positionAt(time) - height / 2, stage.height - height), width, height };
  function line(time: number): Rect {
    const middle = x === undefined ? y + height / 2 : x + width / 2;
    const [along, across, length] = [positionAt(time) - 1, Math.min(middle, lineTo!), Math.abs(lineTo! - middle)];
    return x === undefined
      ? { x: along, y: across, width: 2, height: length }
      : { x: across, y: along, width: length, height: 2 };
  }
  return (
    <>
      {lineTo !== undefined && <Timed at={line} className="pill-line" />}
      <Timed at={pill} className={x === undefined ? 'pill' : 'pill is-vertical'}>
        <b aria-hidden="true">{children}</b>
        <DragInput
          {...drag}
          value={valueAt?.(playhead.time) ?? drag.value}
          axis={x === undefined ? 'x' : 'y'}
          nudge={step * Math.ceil((max - min) / step / 20)}
        />
      </Timed>
    </>
  );
}
