import { Label, Line, Path, type Rect } from '#ui/drawing/index.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { TIER_LOOKS } from './tiers.ts';

interface StartedPileProps {
  readonly started: number;
  /** Whether enough time has passed for an empty pile to be a failure. */
  readonly isOverdue: boolean;
  readonly box: Rect;
}

/** The blocks shrink once they no longer fit at the larger size. In px. */
const PITCHES = [26, 20, 16, 12];

/** One block for each low-priority job that has started, with the total above. */
export function StartedPile({ started, isOverdue, box }: StartedPileProps): ReactNode {
  const fits = (size: number): boolean => Math.floor(box.width / size) * Math.floor(box.height / size) >= started;
  const pitch = PITCHES.find((size) => size <= box.width / 3 && fits(size)) ?? PITCHES.at(-1)!;
  const columns = Math.floor(box.width / pitch);
  const side = pitch - 4;
  const bottom = box.y + box.height;
  const blocks = range(started).map(
    (index) =>
      `M${box.x + 2 + (index % columns) * pitch},${bottom - 3 - Math.floor(index / columns) * pitch}h${side}v${-side}h${-side}z`,
  );
  const tone = started > 0 ? 'success' : isOverdue ? 'lost' : 'muted';
  return (
    <>
      <Path d={blocks.join('')} tone={TIER_LOOKS.low.tone} fill="solid" instant />
      <Line
        from={{ x: box.x, y: bottom + 1 }}
        to={{ x: box.x + box.width, y: bottom + 1 }}
        tone={tone}
        weight={3}
        instant
      />
      <Label x={box.x + box.width} y={box.y - 25} anchor="end" tone={tone}>
        <b style={{ fontSize: 18 }}>{started}</b>
      </Label>
      {started === 0 && (
        <Label x={box.x + box.width / 2} y={bottom - 22} anchor="middle" tone={tone} strong={isOverdue}>
          none
        </Label>
      )}
    </>
  );
}
