import { Bar, Dot, Label, Line, Path } from '#ui/drawing/index.ts';
import { Fragment, type ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { ENDS, type PlannedJob, type Run } from './workers.ts';

interface TimelineProps {
  readonly run: Run;
  readonly jobs: readonly PlannedJob[];
  readonly x: (ms: number) => number;
  /** The baseline. */
  readonly y: number;
  /** Draws an arc over each sleep. */
  readonly hasSleeps?: boolean;
}

/** A worker’s minute: a tick for each wake, and a red bar from each job’s due time until it is claimed. */
export function Timeline({ run, jobs, x, y, hasSleeps }: TimelineProps): ReactNode {
  // Thousands of polls can share a few hundred pixels.
  const ticks = [...new Set(run.wakes.map(({ at }) => Math.round(x(at))))];
  const sleeps = ticks.slice(1).map((end, index) => ({ start: ticks[index]!, end }));
  return (
    <>
      <Line from={{ x: x(OPENS), y }} to={{ x: x(ENDS), y }} weight={1} />
      {hasSleeps && (
        <>
          <Path
            d={sleeps
              .map(({ start, end }) => `M${start},${y}C${start},${y - 36} ${end},${y - 36} ${end},${y}`)
              .join('')}
            tone="due"
            fill="tint"
            weight={0.5}
            instant
          />
          {sleeps.map(
            ({ start, end }) =>
              end - start > 58 && (
                <Label key={start} x={(start + end) / 2} y={y - 24} anchor="middle" tone="due">
                  asleep
                </Label>
              ),
          )}
        </>
      )}
      <Path d={ticks.map((tick) => `M${tick},${y}v-22`).join('')} tone="ink" weight={1.25} instant />
      {jobs.map(({ id, due }) => (
        <Fragment key={id}>
          <Bar x={x(due)} y={y - 5} width={x(due + run.lateness[id]!) - x(due)} height={10} tone="lost" />
          <Dot x={x(due)} y={y} tone="due" />
        </Fragment>
      ))}
    </>
  );
}
