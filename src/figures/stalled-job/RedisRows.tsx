import { Dot, Label, Line, TimedPath } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { finalMark } from './beats.ts';
import type { RowProps } from './layout.ts';
import type { Attempt } from './simulation.ts';

const circle = (x: number, y: number, radius: number): string =>
  `M${x - radius},${y}a${radius},${radius} 0 1 0 ${2 * radius},0a${radius},${radius} 0 1 0 ${-2 * radius},0`;

function Baseline({ x, y }: Pick<RowProps, 'x' | 'y'>): ReactNode {
  return <Line from={{ x: x(0), y }} to={{ x: x.range()[1]!, y }} weight={1} instant />;
}

/** The lock’s TTL, which drains steadily and is refilled by each renewal. `y` is the baseline. */
export function Lock({
  state: { settings, run },
  now,
  x,
  y,
  height,
}: RowProps & { readonly height: number }): ReactNode {
  const [first, second] = run.attempts;
  const top = y - height;
  const renewals = first.lockedAt.slice(1);
  function outline({ lockedAt, unlockedAt }: Attempt, time: number): string {
    const teeth = lockedAt
      .filter((at) => at <= time)
      .map((at, index) => {
        const until = Math.min(lockedAt[index + 1] ?? unlockedAt, time);
        return `V${top}L${x(until)},${top + (height * (until - at)) / settings.lockDuration}`;
      });
    return teeth.length > 0 ? `M${x(lockedAt[0]!)},${y}${teeth.join('')}V${y}Z` : '';
  }
  return (
    <>
      <Baseline x={x} y={y} />
      <TimedPath d={(time) => outline(first, time) + (second ? outline(second, time) : '')} tone="ink" fill="tint" />
      <TimedPath
        d={(time) => renewals.map((at) => (at <= time ? circle(x(at), top, 2.5) : '')).join('')}
        tone="ink"
        fill="solid"
      />
      <Label x={x(0)} y={top - 22}>
        {renewals.some((at) => at <= now) ? 'A renews it' : 'A holds it'}
      </Label>
      {second && now >= first.unlockedAt && (
        <>
          <Dot x={x(first.unlockedAt)} y={y} tone="lost" instant />
          <Label x={x(first.unlockedAt)} y={y + 4} anchor="middle" tone="lost" strong>
            expires
          </Label>
        </>
      )}
      {second && now >= second.from && (
        <Label x={Math.max(x(second.from), x(0) + 80)} y={top - 22}>
          B holds it
        </Label>
      )}
    </>
  );
}

/** Each stalled check, and a thick line for as long as the job is marked. */
export function Checks({ state: { run }, now, x, y }: RowProps): ReactNode {
  const mark = finalMark(run);
  const labelY = y - 27;
  const markX = x((mark ?? run.marks[0])?.from ?? 0) - 20;
  const marked = (time: number): string =>
    run.marks.map(({ from, to }) => (from <= time ? `M${x(from)},${y}H${x(Math.min(to, time))}` : '')).join('');
  return (
    <>
      <Baseline x={x} y={y} />
      <TimedPath d={marked} tone="ink" weight={4} />
      <TimedPath
        d={(time) => run.checks.map((at) => (at <= time ? circle(x(at), y, 6) : '')).join('')}
        tone="ink"
        fill="tint"
      />
      {now >= ((mark ?? run.marks[0])?.from ?? Infinity) && (
        <Label x={Math.max(markX, 0)} y={labelY} tone="ink" backdrop>
          {mark ? 'marks job' : 'marks job until the next renewal'}
        </Label>
      )}
      {mark && now >= mark.to && (
        <>
          <Dot x={x(mark.to)} y={y} radius={7} instant />
          <Label x={Math.max(x(mark.to) - 20, Math.max(markX, 0) + 72)} y={labelY} tone="ink" strong backdrop>
            recovers it
          </Label>
        </>
      )}
    </>
  );
}
