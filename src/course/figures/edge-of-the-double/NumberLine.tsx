import { SCORES_PER_TIER } from '#engine/queue/index.ts';
import { Dot, Label, Line, Path } from '#ui/drawing/index.ts';
import type { ScalePoint } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';

/** An offset from the priority's first score, such as `+3` or `2³²−4`, in parts that can be stacked. */
export function offsetParts(offset: number): string[] {
  if (offset === SCORES_PER_TIER) return ['2³²'];
  return offset > SCORES_PER_TIER / 2 ? ['2³²', `−${SCORES_PER_TIER - offset}`] : [`+${offset}`];
}

interface NumberLineProps {
  /** The priority's first score. */
  readonly base: number;
  readonly x: ScalePoint<number>;
  readonly y: number;
  readonly radius: number;
}

/** A disc for each score that a double can hold, and a gap for each one that it can't. */
export function NumberLine({ base, x, y, radius }: NumberLineProps): ReactNode {
  const half = x.step() / 2;
  return x.domain().map((offset, index, offsets) => {
    const centre = x(offset)!;
    const parts = offsetParts(offset);
    const text = parts.map((part) => (
      <div key={part} style={{ lineHeight: '14px', textAlign: 'center' }}>
        {part}
      </div>
    ));
    const followsBreak = offset - (offsets[index - 1] ?? offset) > 1;
    const precedesBreak = (offsets[index + 1] ?? offset) - offset > 1;
    return (
      <Fragment key={offset}>
        {followsBreak && <Path d={`M${centre - half - 5},${y + 16}l5,-32m5,0l-5,32`} tone="ink" instant />}
        {BigInt(base + offset) === BigInt(base) + BigInt(offset) ? (
          <>
            <Line
              from={{ x: centre - half + (followsBreak ? 6 : 0), y }}
              to={{ x: centre + half - (precedesBreak ? 6 : 0), y }}
              tone="arrival"
              weight={3}
            />
            <Dot x={centre} y={y} radius={radius} tone="arrival" hollow>
              {text}
            </Dot>
          </>
        ) : (
          <Label x={centre} y={y - 7 * parts.length} anchor="middle" tone="lost">
            <div style={{ textDecoration: 'line-through' }}>{text}</div>
          </Label>
        )}
      </Fragment>
    );
  });
}
