import { Label, Line, TimedPath } from '#ui/drawing/index.ts';
import { pairs } from 'd3-array';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { ENDS, type PlannedJob, type Run } from './workers.ts';

interface TimelineProps {
  readonly run: Run;
  readonly jobs: readonly PlannedJob[];
  readonly x: (ms: number) => number;
  /** The baseline. */
  readonly y: number;
  /** The time of the current frame. */
  readonly time: number;
  /** Shades each sleep. */
  readonly hasSleeps?: boolean;
}

const TICK = 24;

/** A worker’s minute so far: a tick for each wake, a red bar while a job is overdue and a green dot when it runs. */
export function Timeline({ run, jobs, x, y, time, hasSleeps }: TimelineProps): ReactNode {
  // Thousands of polls can share a few hundred pixels.
  const ticks = [...new Set(run.wakes.map(({ at }) => Math.round(x(at))))];
  const sleeps = hasSleeps ? pairs([...ticks, x(ENDS)]) : [];
  const waits = jobs.map(({ id, due }) => ({ due, ran: due + run.lateness[id]! }));
  const spans = (all: readonly (readonly [number, number])[], now: number, top: number, height: number): string =>
    all
      .map(([start, end]) => (start < x(now) ? `M${start},${top}H${Math.min(end, x(now))}v${height}H${start}z` : ''))
      .join('');
  return (
    <>
      <TimedPath d={(now) => spans(sleeps, now, y - TICK + 2, TICK - 2)} tone="due" fill="tint" weight={0} />
      {sleeps.map(
        ([start, end]) =>
          end - start > 46 &&
          end <= x(time) + 1 && (
            <Label key={start} x={(start + end) / 2} y={y - TICK + 3} anchor="middle" tone="due">
              sleep
            </Label>
          ),
      )}
      <Line from={{ x: x(OPENS), y }} to={{ x: x(ENDS), y }} weight={1} instant />
      <TimedPath
        d={(now) => ticks.map((tick) => (tick <= Math.round(x(now)) ? `M${tick},${y}v${-TICK}` : '')).join('')}
        tone="ink"
        weight={1.25}
      />
      <TimedPath
        d={(now) =>
          spans(
            waits.map(({ due, ran }) => [x(due), x(ran)] as const),
            now,
            y - 4,
            8,
          )
        }
        tone="lost"
        fill="solid"
        weight={0}
      />
      <TimedPath
        d={(now) => waits.map(({ due }) => (due <= now ? `M${x(due)},${y}h0` : '')).join('')}
        tone="due"
        weight={9}
      />
      <TimedPath
        d={(now) => waits.map(({ ran }) => (ran <= now && ran < ENDS ? `M${x(ran)},${y}h0` : '')).join('')}
        tone="success"
        weight={12}
      />
    </>
  );
}
