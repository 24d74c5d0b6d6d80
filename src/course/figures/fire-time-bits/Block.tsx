import { SCORES_PER_MS } from '#engine/queue/index.ts';
import { Label, Lane, Path, type Rect } from '#ui/drawing/index.ts';
import { timeInFull } from '#lib/words.ts';
import type { ReactNode } from 'react';

export const STRIP = { y: 122, height: 26 };
const FIRST_SLOTS = [0, 1, 2, 3];
const LAST_SLOT = SCORES_PER_MS - 1;

/** Where a tie-breaker is in its block. Those without a label share the ellipsis. */
export function slotX({ x, width }: Rect, slot: number): number {
  if (FIRST_SLOTS.includes(slot)) return x + width * (0.08 + 0.12 * slot);
  return slot === LAST_SLOT ? x + width * 0.93 - 13 : x + width * 0.68 - 12;
}

interface BlockProps extends Rect {
  readonly ms: number;
  /** The tie-breakers that are in use. */
  readonly used: readonly number[];
}

/** One millisecond and its tie-breakers. */
export function Block({ ms, used, ...box }: BlockProps): ReactNode {
  return (
    <>
      <Lane {...box} tone="due" instant />
      <Label x={box.x + box.width / 2} y={box.y + 7} anchor="middle" tone="due" strong>
        {timeInFull(ms).split(' ')[1]}
      </Label>
      <Lane {...box} {...STRIP} tone="arrival" instant />
      {[...FIRST_SLOTS, LAST_SLOT].map((slot) => (
        <Label
          key={slot}
          x={slotX(box, slot)}
          y={STRIP.y + 4}
          anchor="middle"
          tone={used.includes(slot) ? 'ink' : 'arrival'}
          strong={used.includes(slot)}
        >
          {slot}
        </Label>
      ))}
      <Path
        d={`M${slotX(box, FIRST_SLOTS.length) - 4},${STRIP.y + 16}h0m4,0h0m4,0h0`}
        tone="arrival"
        weight={2}
        instant
      />
    </>
  );
}
