import { Label } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import { PACKINGS } from './events.ts';
import { PackedSet, SET_HEIGHT } from './PackedSet.tsx';
import { questionOf } from './questions.ts';
import type { AskedActions, AskedState } from './scenario.ts';

const TOP = 28;
const PITCH = SET_HEIGHT + 6;
export const HEIGHT = TOP + 2 * PITCH + SET_HEIGHT;

export function Drawing({ frame, width }: DrawingProps<AskedState, AskedActions>): ReactNode {
  return (
    <>
      <Label x={width / 2} y={2} anchor="middle" tone="ink">
        Query: <b>{questionOf(frame.state).text}</b>
      </Label>
      {PACKINGS.map((packing, row) => (
        <PackedSet key={packing} frame={frame} packing={packing} y={TOP + row * PITCH} />
      ))}
    </>
  );
}
