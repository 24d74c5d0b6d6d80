import type { ReactNode } from 'react';
import { DragInput, type Drag } from './DragInput.tsx';
import { Item } from './Item.tsx';
import { useStage } from './stage-context.ts';

const HEIGHT = 30;

interface HandleProps extends Omit<Drag, 'axis'> {
  /** The top of the pill, which is 30 px tall. */
  readonly y: number;
  /** Where the vertical line ends, above or below the pill. Defaults to no line. */
  readonly lineTo?: number;
  /** The pill's width in px: its text plus 36. Defaults to 128. */
  readonly width?: number;
  readonly children: ReactNode;
}

/** A blue pill that the reader drags along a scale, such as `now`. It stays inside the stage. */
export function Handle({ y, lineTo, width = 128, children, ...drag }: HandleProps): ReactNode {
  const stage = useStage();
  const x = drag.scale(drag.value);
  const middle = y + HEIGHT / 2;
  return (
    <>
      {lineTo !== undefined && (
        <Item
          className="pill-line"
          x={x - 1}
          y={Math.min(middle, lineTo)}
          width={2}
          height={Math.abs(lineTo - middle)}
          instant
        />
      )}
      <Item
        className="pill"
        x={Math.min(Math.max(x - width / 2, 0), stage.width - width)}
        y={y}
        width={width}
        height={HEIGHT}
        instant
      >
        <b aria-hidden="true">{children}</b>
        <DragInput {...drag} />
      </Item>
    </>
  );
}
