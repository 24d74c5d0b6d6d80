import { labelSize, textWidth } from '#ui/drawing/cast/index.ts';
import { Timed, TimedText, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import './worker-span.css';

export const SPAN_HEIGHT = 21;

interface WorkerSpanProps {
  readonly kind: 'running' | 'well' | 'down';
  readonly from: number;
  readonly to: number;
  readonly x: (time: number) => number;
  readonly y: number;
  /** Longest first. The bar shows the first that fits. */
  readonly labels: readonly string[];
}

/** A period in a worker's life, as a bar that grows with the playhead. Jobs can stand on it. */
export function WorkerSpan({ kind, from, to, x, y, labels }: WorkerSpanProps): ReactNode {
  const size = labelSize(useStage().isNarrow);
  const widthAt = (time: number): number => x(Math.min(time, to)) - x(from);
  return (
    <Timed
      className={`worker-span is-${kind}`}
      at={(time) => ({ x: x(from), y, width: widthAt(time), height: SPAN_HEIGHT })}
    >
      <TimedText text={(time) => labels.find((label) => textWidth(label, size) + 4 < widthAt(time)) ?? ''} />
    </Timed>
  );
}
