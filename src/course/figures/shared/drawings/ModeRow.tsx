import { Choice } from '#ui/controls/index.ts';
import { Item, useStage, type Rect } from '#ui/drawing/index.ts';
import type { ComponentProps, ReactNode } from 'react';
import './mode-row.css';

type ModeRowProps<T extends string> = ComponentProps<typeof Choice<T>> & {
  /** Defaults to the top of the drawing, at its full width. */
  readonly area?: Omit<Rect, 'height'>;
};

/** A segmented control on a drawing. It is 36 px tall, or 44 px on phones, where it has no visible label. */
export function ModeRow<T extends string>({ area, ...choice }: ModeRowProps<T>): ReactNode {
  const { width } = useStage();
  return (
    <Item className="mode-row" x={0} y={0} width={width} {...area} instant>
      <Choice<T> {...choice} />
    </Item>
  );
}
