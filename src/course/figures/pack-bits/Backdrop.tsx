import { Label, useStage } from '#ui/drawing/index.ts';
import { placement } from '#ui/drawing/stage-context.ts';
import type { ReactNode } from 'react';
import { topOf, type Column, type Panel } from './layout.ts';
import { SMALL_MULTIPLIER } from './scenario.ts';

interface BackdropProps {
  readonly panel: Panel;
  readonly head: Column;
  /** The priority of `mine`. */
  readonly tier: number;
}

/** The floor, the light on the head, and the height at which each less urgent priority's range starts. */
export function Backdrop({ panel, head, tier }: BackdropProps): ReactNode {
  const stage = useStage();
  const { x, y, width, height, floor, unit, multiplier, isStacked, inset } = panel;
  const light = topOf(head) - 22;
  const spotlight = { x: head.x - head.width / 2 - 2, y: light, width: head.width + 4, height: floor - light };
  return (
    <>
      <div
        className={isStacked ? 'packed-panel' : 'packed-panel is-beside'}
        style={{ ...placement({ x, y, width, height }, stage), borderBottomWidth: y + height - floor }}
      />
      {(tier === 1 ? [2, 3] : [3]).map((priority) => (
        <div
          key={priority}
          className="packed-range"
          style={placement({ x, y: floor - (priority + 1) * unit, width, height: unit }, stage)}
        />
      ))}
      <div className="packed-spotlight" style={placement(spotlight, stage)} />
      <Label x={x + inset} y={floor - 3 * unit - (isStacked ? 19 : 40)} tone="priority">
        <b>priority 3</b>
        {!isStacked && <div>starts at {multiplier === SMALL_MULTIPLIER ? 3 * multiplier : '3 × 2³²'}</div>}
      </Label>
      {tier === 1 && (
        <Label x={x + inset} y={floor - 2 * unit - 20} tone="priority" strong>
          P2
        </Label>
      )}
    </>
  );
}
