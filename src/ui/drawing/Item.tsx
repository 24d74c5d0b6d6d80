import { useRef, useState, type ReactNode } from 'react';
import { useTween, type Timing } from './motion.ts';
import { placement, useStage } from './stage-context.ts';
import type { Tone } from './tone.ts';
import type { Point } from './types.ts';

export interface ItemProps extends Point, Timing {
  /** In px. Defaults to the size of the content. */
  readonly width?: number | undefined;
  readonly height?: number | undefined;
  /** Where a new item travels from. Without it, the item fades in. */
  readonly from?: Point | undefined;
  readonly tone?: Tone | undefined;
  readonly className?: string | undefined;
  readonly children?: ReactNode;
}

/** A positioned box that animates to each new position and size. The other primitives are built on it. */
export function Item({ x, y, width, height, from, tone, className = '', instant, children }: ItemProps): ReactNode {
  const stage = useStage();
  const element = useRef<HTMLDivElement>(null);
  const target = { x, y, ...(width !== undefined && { width }), ...(height !== undefined && { height }), opacity: 1 };
  const [entry] = useState(() => {
    if (!stage.canAnimate() || instant) return undefined;
    return { ...target, x: from?.x ?? x, y: from?.y ?? y, opacity: 0 };
  });
  useTween({
    target,
    entry,
    instant,
    draw: (box) =>
      element.current &&
      Object.assign(element.current.style, placement(box, stage), { opacity: box.opacity < 1 ? box.opacity : '' }),
  });

  return (
    <div ref={element} className={`item ${className}`} data-tone={tone} style={placement(target, stage)}>
      {children}
    </div>
  );
}
