import { Label, Path, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';

interface RangeProps {
  /** Where its ends are, in px. */
  readonly from: number;
  readonly to: number;
  /** The row of members that it encloses. */
  readonly y: number;
  readonly height: number;
  readonly names: readonly string[] | undefined;
}

const PADDING = 5;
const RADIUS = 11;
/** The room that the name of an end needs, in px. */
const NAME_WIDTH = 76;

/** A frame around the members in a range, which closes to a line if the range is empty. */
export function Range({ from, to, y, height, names }: RangeProps): ReactNode {
  const { width } = useStage();
  const [top, bottom] = [y - PADDING, y + height + PADDING];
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
