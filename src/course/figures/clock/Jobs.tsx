import type { Frame } from '#engine/replay/index.ts';
import { anchor, Dot, Job, KeyList, Label, Line, Path, TimedText } from '#ui/drawing/index.ts';
import { clockTime } from '#lib/words.ts';
import { bin, range } from 'd3-array';
import { useMemo, type ReactNode } from 'react';
import { describeLateness, FIRST_SECOND, keyOf, LAST_SECOND, timeOf, type ClockState } from './delayed-set.ts';
import { dragAlong, placeCards, type Layout } from './layout.ts';

interface Props {
  readonly frame: Frame<ClockState>;
  readonly layout: Layout;
}

/** With 10,000 jobs, screen readers get this many on each side of now. */
const LISTED = 6;
const BIN_SECONDS = 10;

/** The set as cards that the reader can drag to a new due time. */
export function Cards({
  frame,
  layout,
  onMove,
}: Props & { readonly onMove: (job: string, second: number) => void }): ReactNode {
  const { scoring, due, now } = frame.state;
  const jobs = frame.keys.sortedSet(keyOf(scoring));
  const seconds = jobs.map(({ score }) => timeOf(score, scoring) / 1000);
  const cards = placeCards(layout, seconds);
  function detailOf(second: number): ReactNode {
    if (second <= now)
      return (
        <span data-tone={second < now ? 'lost' : 'due'}>
          <TimedText text={(time) => describeLateness(time - second, false)} />
        </span>
      );
    // A vertical axis has no room for a label beside the gap, so the next job counts down instead.
    if (layout.isVertical && second === seconds[due])
      return (
        <b data-tone="due">
          <TimedText text={(time) => `in ${Math.ceil(second - time)} s`} />
        </b>
      );
    return clockTime(second * 1000);
  }
  return (
    <KeyList name={keyOf(scoring)} members={jobs} marks={(_, rank) => ({ due: rank < due, head: rank === due })}>
      {({ member }, rank) => {
        const [second, card] = [seconds[rank]!, cards[rank]!];
        const hasRoom = card.height >= 38 && card.width >= (rank < due ? 68 : 62);
        const pin = layout.point(second);
        return (
          <>
            <Line from={pin} to={anchor(card, 'centre')} tone={rank < due ? 'due' : 'muted'} instant />
            <Dot {...pin} radius={6} tone="due" hollow={rank >= due} instant />
            <Job
              name={member}
              detail={hasRoom && detailOf(second)}
              state={rank < due ? 'due' : 'waiting'}
              {...card}
              drag={{
                label: `Due time of ${member}`,
                text: clockTime(second * 1000),
                value: second,
                ...dragAlong(layout),
                onChange: (value) => onMove(member, value),
              }}
            />
          </>
        );
      }}
    </KeyList>
  );
}

/** The set as a count of jobs per span of time. */
export function Histogram({ frame, layout: { isVertical, field, point } }: Props): ReactNode {
  const { scoring, due, now, nextWake } = frame.state;
  const jobs = frame.keys.sortedSet(keyOf(scoring));
  const bins = useMemo(() => {
    const group = bin()
      .domain([FIRST_SECOND, LAST_SECOND])
      .thresholds(range(FIRST_SECOND, LAST_SECOND, BIN_SECONDS));
    return group(jobs.map(({ score }) => timeOf(score, scoring) / 1000));
  }, [jobs, scoring]);
  const peak = Math.max(...bins.map(({ length }) => length), 1);
  const pxPerJob = (isVertical ? field.width - 8 : field.height - 34) / peak;
  const bars = (isDue: boolean): string =>
    bins
      .filter(({ x1 = 0 }) => x1 <= now === isDue)
      .map(({ x0 = 0, x1 = 0, length }) => {
        const corners = [point(x0), point(x0, length * pxPerJob), point(x1 - 1, length * pxPerJob), point(x1 - 1)];
        return `M${corners.map(({ x, y }) => `${x},${y}`).join('L')}z`;
      })
      .join('');
  const first = Math.max(due - LISTED, 0);
  return (
    <>
      <Path d={bars(true)} tone="due" fill="solid" weight={0} instant />
      <Path d={bars(false)} tone="due" weight={0.5} instant />
      <Label
        x={isVertical ? field.x + field.width : point(LAST_SECOND).x - 6}
        y={isVertical ? field.height - 18 : field.y + 6}
        anchor="end"
        backdrop
      >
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
