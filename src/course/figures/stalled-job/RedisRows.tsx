import { Trace } from '#ui/drawing/cast/index.ts';
import { Arrow, Axis, Dot, Label, Line, TimedPath } from '#ui/drawing/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { SPAN_HEIGHT } from '../shared/drawings/WorkerSpan.tsx';
import { finalMark } from './beats.ts';
import type { RowProps } from './layout.ts';
import type { Attempt } from './simulation.ts';

/** In px. The labels of an early recovery move right by up to this much, to clear the row's heading. */
const MARK_LABEL_WIDTH = 72;

function Baseline({ x, y }: Pick<RowProps, 'x'> & { readonly y: number }): ReactNode {
  return <Line from={{ x: x(0), y }} to={{ x: x.range()[1]!, y }} weight={1} instant />;
}

/** The lock’s TTL, which drains steadily and is refilled by each renewal. */
export function Lock({ state: { settings, run }, now, x, layout: { rows, workerX } }: RowProps): ReactNode {
  const [first, second] = run.attempts;
  const { lockDuration } = settings;
  const y = scaleLinear([0, lockDuration], [rows.lockEmpty, rows.lockFull]);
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
      <Label x={workerX} y={y(lockDuration / 2) - 9} anchor="middle" tone="ink" strong isSilent>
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
        <Label x={x(renewedAt) - 4} y={rows.lockFull - 22} tone="due" isSilent>
          renewed
        </Label>
      )}
      {second && now >= first.unlockedAt && (
        <>
          <Dot x={x(first.unlockedAt)} y={y(0)} tone="lost" instant />
          <Label x={x(first.unlockedAt) - 8} y={y(0) + 6} tone="lost" strong backdrop isSilent>
            expires
          </Label>
        </>
      )}
    </>
  );
}

/** The stalled checks. Only the two that recover the job are labelled. */
export function Checks({ state: { run }, now, x, layout: { rows, workerX } }: RowProps): ReactNode {
  const y = rows.checks;
  const mark = finalMark(run);
  const leftmost = x(0) + MARK_LABEL_WIDTH;
  return (
    <>
      <Label x={workerX} y={y - 20} anchor="middle" width={60} tone="ink" strong isSilent>
        Stalled checks
      </Label>
      <Baseline x={x} y={y} />
      {run.checks.map((at) => (
        <Dot key={at} x={x(at)} y={y} radius={6} tone={at <= now ? 'ink' : 'muted'} hollow={at > now} instant />
      ))}
      {mark && now >= mark.from && (
        <>
          <Line from={{ x: x(mark.from), y }} to={{ x: x(mark.from), y: rows.lockEmpty }} tone="ink" dashed instant />
          <Label
            x={Math.max(Math.min(x(mark.from) + 30, x(mark.to) - 8), leftmost - 8)}
            y={y + 9}
            anchor="end"
            tone="ink"
            backdrop
            isSilent
          >
            <b>marks</b> it
            <br />
            to recheck
          </Label>
        </>
      )}
      {mark && now >= mark.to && (
        <>
          <Arrow
            weight={2.2}
            from={{ x: x(mark.to), y: rows.workerA + SPAN_HEIGHT }}
            to={{ x: x(mark.to), y: rows.workerB - 2 }}
            tone="ink"
            instant
          />
          <Trace isOnRoute>
            <Label x={Math.max(x(mark.to), leftmost) + 5} y={y + 9} tone="ink" isSilent>
              no lock:
              <br />
              <b>recovers</b>
            </Label>
          </Trace>
        </>
      )}
    </>
  );
}
