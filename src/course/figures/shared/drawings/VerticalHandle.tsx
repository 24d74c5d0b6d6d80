import { DragInput, Item, type Drag } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import './vertical-handle.css';

const HEIGHT = 30;

interface VerticalHandleProps extends Omit<Drag, 'axis'> {
  /** The pill's left edge and width, in px. Its middle is at the value's position on the scale. */
  readonly x: number;
  readonly width: number;
  readonly children: ReactNode;
}

/** A blue pill that the reader drags up and down a scale. */
export function VerticalHandle({ x, width, children, ...drag }: VerticalHandleProps): ReactNode {
  return (
    <Item
      className="pill is-vertical"
      x={x}
      y={drag.scale(drag.value) - HEIGHT / 2}
      width={width}
      height={HEIGHT}
      instant
    >
      <b aria-hidden="true">{children}</b>
      <DragInput {...drag} axis="y" />
    </Item>
  );
}
