import { Dot, Label, Line, TimedPath } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { finalMark } from './beats.ts';
import type { RowProps } from './layout.ts';
import type { Attempt } from './simulation.ts';

const circle = (x: number, y: number, radius: number): string =>
  `M${x - radius},${y}a${radius},${radius} 0 1 0 ${2 * radius},0a${radius},${radius} 0 1 0 ${-2 * radius},0`;

const flag = (x: number, y: number): string => `M${x},${y - 6}v-15l12,4.5l-12,4.5`;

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
  const renewals = run.attempts.flatMap((attempt) => attempt?.lockedAt.slice(1) ?? []);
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
      <Label x={x(0) + 5} y={y - 19} tone="ink" strong>
        A
      </Label>
      {second && now >= first.unlockedAt && (
        <>
          <Dot x={x(first.unlockedAt)} y={y} tone="lost" instant />
          <Label x={x(first.unlockedAt)} y={y + 2} anchor="middle" tone="lost" strong>
            expires
          </Label>
        </>
      )}
      {second && now >= second.from && (
        <Label x={x(second.from) + 5} y={y - 19} tone="ink" strong>
          B
        </Label>
      )}
    </>
  );
}

/** Each stalled check. A flag is its mark on the job, which turns hollow when a renewal clears it. */
export function Checks({ state: { run }, now, x, y }: RowProps): ReactNode {
  const mark = finalMark(run);
  const labelY = y + 6;
  const flags = (time: number, isCleared: boolean): string =>
    run.marks
      .filter((period) => period.from <= time && (period !== mark && period.to <= time) === isCleared)
      .map(({ from }) => flag(x(from), y))
      .join('');
  return (
    <>
      <Baseline x={x} y={y} />
      {mark && (
        <TimedPath
          d={(time) => (mark.from <= time ? `M${x(mark.from)},${y}H${x(Math.min(mark.to, time))}` : '')}
          tone="ink"
          weight={3}
        />
      )}
      <TimedPath d={(time) => flags(time, true)} />
      <TimedPath d={(time) => flags(time, false)} tone="ink" fill="solid" />
      <TimedPath
        d={(time) => run.checks.map((at) => (at <= time ? circle(x(at), y, 5) : '')).join('')}
        tone="ink"
        fill="tint"
      />
      {mark && now >= mark.from ? (
        <Label x={Math.max(Math.min(x(mark.from) + 30, x(mark.to) - 8), 70)} y={labelY} anchor="end" tone="ink">
          marks job
        </Label>
      ) : (
        now >= (run.marks[0]?.from ?? Infinity) && (
          <Label x={x(0)} y={labelY}>
            marks job; a renewal clears the mark
          </Label>
        )
      )}
      {mark && now >= mark.to && (
        <>
          <Dot x={x(mark.to)} y={y} radius={7} instant />
          <Label x={Math.max(x(mark.to) + 8, 78)} y={labelY} tone="ink" strong>
            recovers it
          </Label>
        </>
      )}
    </>
  );
}
