import { Arrow, Axis, Dot, Label, Line, TimedPath } from '#ui/drawing/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { finalMark } from './beats.ts';
import { ROWS, RUN, type RowProps } from './layout.ts';
import type { Attempt } from './simulation.ts';

function Baseline({ x, y }: Pick<RowProps, 'x'> & { readonly y: number }): ReactNode {
  return <Line from={{ x: x(0), y }} to={{ x: x.range()[1]!, y }} weight={1} instant />;
}

/** The lock’s TTL, which drains steadily and is refilled by each renewal. */
export function Lock({ state: { settings, run }, now, x }: RowProps): ReactNode {
  const [first, second] = run.attempts;
  const { lockDuration } = settings;
  const y = scaleLinear([0, lockDuration], [ROWS.lockEmpty, ROWS.lockFull]);
  const renewedAt = first.lockedAt[1] ?? Infinity;
  function outline({ lockedAt, unlockedAt }: Attempt, time: number): string {
    const teeth = lockedAt
      .filter((at) => at <= time)
      .map((at, index) => {
        const until = Math.min(lockedAt[index + 1] ?? unlockedAt, time);
        return `V${y(lockDuration)}L${x(until)},${y(lockDuration - (until - at))}`;
      });
    return teeth.length > 0 ? `M${x(lockedAt[0]!)},${y(0)}${teeth.join('')}V${y(0)}Z` : '';
  }
  return (
    <>
      <Label x={0} y={ROWS.lockFull - 26} tone="ink" strong>
        Lock TTL
      </Label>
      <Axis scale={y} x={x(0)} ticks={[0, lockDuration]} format={(seconds) => `${seconds} s`} />
      <Baseline x={x} y={y(0)} />
      <TimedPath
        d={(time) => outline(first, time) + (second ? outline(second, time) : '')}
        tone="due"
        fill="tint"
        weight={2}
      />
      {now >= renewedAt && (
        <Label x={x(renewedAt) - 4} y={ROWS.lockFull - 22} tone="due">
          renewed
        </Label>
      )}
      {second && now >= first.unlockedAt && (
        <>
          <Dot x={x(first.unlockedAt)} y={y(0)} tone="lost" instant />
          <Label x={x(first.unlockedAt) - 8} y={y(0) + 6} tone="lost" strong backdrop>
            expires
          </Label>
        </>
      )}
    </>
  );
}

/** The stalled checks. Only the two that recover the job are labelled. */
export function Checks({ state: { run }, now, x }: RowProps): ReactNode {
  const y = ROWS.checks;
  const mark = finalMark(run);
  return (
    <>
      <Label x={0} y={y - 20} width={60} tone="ink" strong>
        Stalled checks
      </Label>
      <Baseline x={x} y={y} />
      {run.checks.map((at) => (
        <Dot key={at} x={x(at)} y={y} radius={6} tone={at <= now ? 'ink' : 'muted'} hollow={at > now} instant />
      ))}
      {mark && now >= mark.from && (
        <>
          <Line from={{ x: x(mark.from), y }} to={{ x: x(mark.from), y: ROWS.lockEmpty }} tone="ink" dashed instant />
          <Label x={Math.min(x(mark.from) + 34, x(mark.to) - 8)} y={y + 13} anchor="end" tone="ink" backdrop>
            marks job
          </Label>
        </>
      )}
      {mark && now >= mark.to && (
        <>
          <Line from={{ x: x(mark.to), y }} to={{ x: x(mark.to), y: ROWS.lockEmpty }} tone="ink" dashed instant />
          <Arrow from={{ x: x(mark.to), y }} to={{ x: x(mark.to), y: ROWS.workerB + RUN.top }} tone="ink" instant />
          <Label x={x(mark.to) + 7} y={y + 13} tone="ink" strong>
            recovers
          </Label>
        </>
      )}
    </>
  );
}
