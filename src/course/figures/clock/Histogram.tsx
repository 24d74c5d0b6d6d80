import type { Frame } from '#engine/replay/index.ts';
import { KeyList, Label, Path, TimedText } from '#ui/drawing/index.ts';
import { bin, range } from 'd3-array';
import { useMemo, type ReactNode } from 'react';
import { describeLateness, FIRST_SECOND, keyOf, LAST_SECOND, timeOf, type ClockState } from './delayed-set.ts';
import type { Layout } from './layout.ts';

interface Props {
  readonly frame: Frame<ClockState>;
  readonly layout: Layout;
}

/** With 10,000 jobs, screen readers get this many on each side of now. */
const LISTED = 6;
const BIN_SECONDS = 10;

/** The set as a count of jobs per span of time. */
export function Histogram({ frame, layout: { field, track } }: Props): ReactNode {
  const { scoring, due, now, nextWake } = frame.state;
  const jobs = frame.keys.sortedSet(keyOf(scoring));
  const bins = useMemo(() => {
    const group = bin()
      .domain([FIRST_SECOND, LAST_SECOND])
      .thresholds(range(FIRST_SECOND, LAST_SECOND, BIN_SECONDS));
    return group(jobs.map(({ score }) => timeOf(score, scoring) / 1000));
  }, [jobs, scoring]);
  const peak = Math.max(...bins.map(({ length }) => length), 1);
  const pxPerJob = (field.height - 34) / peak;
  const bars = (isDue: boolean): string =>
    bins
      .filter(({ x1 = 0 }) => x1 <= now === isDue)
      .map(({ x0 = 0, x1 = 0, length }) => {
        const top = -length * pxPerJob;
        const corners = [track.point(x0), track.point(x0, top), track.point(x1 - 1, top), track.point(x1 - 1)];
        return `M${corners.map(({ x, y }) => `${x},${y}`).join('L')}z`;
      })
      .join('');
  const first = Math.max(due - LISTED, 0);
  return (
    <>
      <Path d={bars(true)} tone="due" fill="solid" weight={0} instant />
      <Path d={bars(false)} tone="due" weight={0.5} instant />
      {due > 0 && (
        <Label x={6} y={field.y + 6} tone="lost" strong>
          oldest: <TimedText text={(time) => describeLateness(time - timeOf(jobs[0]!.score, scoring) / 1000, false)} />
        </Label>
      )}
      <Label x={track.scale(LAST_SECOND) - 6} y={field.y + 6} anchor="end">
        up to {peak} per {BIN_SECONDS} s
      </Label>
      <KeyList
        name={keyOf(scoring)}
        label="The jobs nearest to now"
        members={jobs.slice(first, due + LISTED)}
        marks={({ member }, index) => ({ due: first + index < due, head: member === nextWake?.member })}
      />
    </>
  );
}
