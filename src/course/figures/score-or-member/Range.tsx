import { Label, Path, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

interface RangeProps {
  /** Where its ends are, in px. */
  readonly from: number;
  readonly to: number;
  /** The row of members that it encloses. */
  readonly y: number;
  readonly height: number;
  /** Whether its end sorts before its start. */
  readonly isBackwards: boolean;
  readonly names: readonly string[] | undefined;
}

const PADDING = 5;
const RADIUS = 11;
/** The room that the name of an end needs, in px. */
const NAME_WIDTH = 76;
const END_WIDTH = 90;

/** A frame around the members in a range, which closes to a line if the range is empty. */
export function Range({ from, to, y, height, isBackwards, names }: RangeProps): ReactNode {
  const { width } = useStage();
  const [top, bottom] = [y - PADDING, y + height + PADDING];
  if (isBackwards) {
    const bracket = (x: number, side: number): string =>
      `M${x + side * 14},${top}H${x + side * 2}V${bottom}H${x + side * 14}`;
    const start = Math.min(from + 4, width - END_WIDTH);
    return (
      <>
        <Path d={bracket(to, -1) + bracket(from, 1)} tone="lost" weight={2} />
        <Label x={Math.min(to - 4, start - 10)} y={bottom + 1} anchor="end" tone="lost" strong>
          ends at {names?.[1]}
        </Label>
        <Label x={start} y={bottom + 1} tone="lost" strong>
          starts at {names?.[0]}
        </Label>
      </>
    );
  }
  const right = Math.max(from, to);
  const isEmpty = right === from;
  const r = Math.min(RADIUS, right - from);
  const outline =
    `M${from + r},${top}H${right - r}q${r},0 ${r},${r}V${bottom - r}q0,${r} ${-r},${r}` +
    `H${from + r}q${-r},0 ${-r},${-r}V${top + r}q0,${-r} ${r},${-r}Z`;
  // A short range gets one label, kept inside the stage.
  const isRoomy = right - from > 2 * NAME_WIDTH && names?.[0] !== names?.[1];
  const margin = isEmpty ? NAME_WIDTH + 12 : NAME_WIDTH - 20;
  const middle = Math.min(Math.max((from + right) / 2, margin), width - margin);
  return (
    <>
      <Path d={outline} tone={isEmpty ? 'lost' : 'ink'} weight={isEmpty ? 4 : 2} />
      {names && isRoomy && (
        <>
          <Label x={from + 2} y={bottom + 1} tone="ink">
            from {names[0]}
          </Label>
          <Label x={right - 2} y={bottom + 1} anchor="end" tone="ink">
            to {names[1]}
          </Label>
        </>
      )}
      {names && !isRoomy && (
        <Label x={middle} y={bottom + 1} anchor="middle" tone={isEmpty ? 'lost' : 'ink'} strong={isEmpty}>
          {names[0] === names[1] ? `all of user ${names[0]}` : `${names[0]} to ${names[1]}`}
          {isEmpty && ' is empty'}
        </Label>
      )}
    </>
  );
}
