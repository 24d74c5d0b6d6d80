import type { ReactNode } from 'react';
import { relativeX, useStage } from './stage-context.ts';
import type { Tone } from './tone.ts';
import type { Point } from './types.ts';

interface LabelProps extends Point {
  /** Which part of the text is at `x`. Defaults to `start`. */
  readonly anchor?: 'start' | 'middle' | 'end';
  /** Wraps the text at this width, in px. */
  readonly width?: number | undefined;
  readonly tone?: Tone | undefined;
  readonly strong?: boolean;
  /** Hides lines that pass behind the text. */
  readonly backdrop?: boolean;
  /** Hides it from screen readers. Set it if the text means nothing without the shape beside it. */
  readonly isSilent?: boolean;
  readonly children: ReactNode;
}

/** Text with its top at `y`: 18 px a line, and about 8 px a character, or 7 on a phone. An `Item` can animate it. */
export function Label({
  x,
  y,
  anchor = 'start',
  width,
  tone = 'muted',
  strong,
  backdrop,
  isSilent,
  children,
}: LabelProps): ReactNode {
  const stage = useStage();
  return (
    <div
      className="drawing-label"
      aria-hidden={isSilent}
      data-anchor={anchor}
      data-tone={tone}
      data-backdrop={backdrop || undefined}
      style={{ left: relativeX(x, stage), top: Math.round(y), width: width && relativeX(width, stage) }}
    >
      {strong ? <b>{children}</b> : children}
    </div>
  );
}
