import { fireTime } from '#engine/queue/index.ts';
import { Bar, Label, Path, type Point } from '#ui/drawing/index.ts';
import { clockTime } from '#lib/words.ts';
import type { ReactNode } from 'react';

/** The space that the now line and its label take, in px. A time with milliseconds needs more. */
export function nowLineWidth(dueBound: number): number {
  return fireTime(dueBound) % 1000 === 0 ? 88 : 120;
}

/** Divides the jobs that are due from those that are not. */
export function NowLine({ x, y, dueBound }: Point & { readonly dueBound: number }): ReactNode {
  const right = x + nowLineWidth(dueBound);
  return (
    <>
      <Label x={right - 16} y={y + 2} anchor="end" tone="ink">
        <b>now</b>
        <br />
        {clockTime(fireTime(dueBound))}
      </Label>
      <Bar x={right - 11} y={y} width={3} height={38} tone="ink" />
    </>
  );
}

/** The lock on the job beside it. */
export function Padlock({ x, y, ms }: Point & { readonly ms: number }): ReactNode {
  return (
    <>
      <Path d={`M${x + 7},${y + 18}v-6a6,6 0 0 1 12,0v6`} tone="ink" weight={2.5} />
      <Path d={`M${x + 3},${y + 18}h20v15h-20z`} tone="ink" fill="solid" />
      <Label x={x + 32} y={y + 2} tone="ink">
        <b>locked</b>
        <br />
        for {ms / 1000} s
      </Label>
    </>
  );
}
