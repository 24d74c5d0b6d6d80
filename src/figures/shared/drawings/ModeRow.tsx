import { Choice } from '#ui/controls/index.ts';
import { Item, useStage } from '#ui/drawing/index.ts';
import type { ComponentProps, ReactNode } from 'react';
import './mode-row.css';

/** A choice across the top of a drawing. It is 36 px tall, or 44 px on phones, where it has no visible label. */
export function ModeRow<T extends string>(choice: ComponentProps<typeof Choice<T>>): ReactNode {
  const { width } = useStage();
  return (
    <Item className="mode-row" x={0} y={0} width={width} instant>
      <Choice {...choice} />
    </Item>
  );
}
