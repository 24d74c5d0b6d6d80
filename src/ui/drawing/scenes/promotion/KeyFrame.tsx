import type { ReactNode } from 'react';
import { placement, useStage } from '../../stage-context.ts';
import type { Measures } from './measures.ts';

/** In px. An empty list lies low, so that a job that passes over it does not seem to go through it. */
const LOW = 22;

interface KeyFrameProps {
  readonly zone: 'list' | 'set';
  readonly measures: Measures;
  readonly isLow: boolean;
  /** The key's name. */
  readonly children: ReactNode;
}

/** A box around one part of the line, with its name on the floor. It matches the box around the delayed row. */
export function KeyFrame({ zone, measures, isLow, children }: KeyFrameProps): ReactNode {
  const { set, slot, floor, lineHeight } = measures[zone];
  const top = isLow ? floor - LOW : measures.frameTop;
  const bar = lineHeight + 7;
  const box = { x: set.x - 2, y: top, width: set.slots * slot + 4, height: floor + bar - top };
  return (
    <div className="key-frame" data-zone={zone} style={placement(box, useStage())}>
      <b style={{ lineHeight: `${bar - 3}px` }}>{children}</b>
    </div>
  );
}
