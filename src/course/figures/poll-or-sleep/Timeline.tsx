import { Label, Line, TimedPath } from '#ui/drawing/index.ts';
import { pairs, range } from 'd3-array';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { stackCommands } from './stacks.ts';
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

const SLEEP_HEIGHT = 22;
/** A command's dot. A stack holds no more than `most`, so very fast polling fills the lane. */
const PIP = { size: 4, pitch: 5, lift: 10, most: 5 };

/** A worker’s minute so far: a dot for each command, a red bar while a job is overdue and a green dot when it runs. */
export function Timeline({ run, jobs, x, y, time, hasSleeps }: TimelineProps): ReactNode {
  const stacks = stackCommands(run.sentAt, x, PIP.size).map(({ x: left, at, count }) => ({
    at,
    d: range(Math.min(count, PIP.most))
      .map((row) => `M${left.toFixed(1)},${y - PIP.lift - row * PIP.pitch}h0`)
      .join(''),
  }));
  const wakes = hasSleeps ? [...new Set(run.wakes.map(({ at }) => at))] : [];
  const sleeps = pairs([...wakes, ENDS]).map(
    ([start, end]) => [x(start) + 3, Math.max(x(start) + 3, x(end) - 3)] as const,
  );
  const waits = jobs.map(({ id, due }) => ({ due, ran: due + run.lateness[id]! }));
  const spans = (all: readonly (readonly [number, number])[], now: number, top: number, height: number): string =>
    all
      .map(([start, end]) => (start < x(now) ? `M${start},${top}H${Math.min(end, x(now))}v${height}H${start}z` : ''))
      .join('');
  return (
    <>
      <TimedPath d={(now) => spans(sleeps, now, y - SLEEP_HEIGHT, SLEEP_HEIGHT)} tone="due" fill="tint" weight={0} />
      {pairs(wakes).map(([start, end]) => {
        const length = `${Number(((end - start) / 1000).toFixed(1))} s`;
        const text = [`sleep ${length}`, length].find((words) => words.length * 6.5 + 10 < x(end) - x(start));
        return (
          text &&
          end <= time && (
            <Label key={start} x={(x(start) + x(end)) / 2} y={y - SLEEP_HEIGHT + 1} anchor="middle" tone="due">
              {text}
            </Label>
          )
        );
      })}
      <Line from={{ x: x(OPENS), y }} to={{ x: x(ENDS), y }} weight={1} instant />
      <TimedPath d={(now) => stacks.map(({ at, d }) => (at <= now ? d : '')).join('')} tone="ink" weight={PIP.size} />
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
