import { labelSize, textWidth } from '#ui/drawing/cast/index.ts';
import { Label, TimedPath } from '#ui/drawing/index.ts';
import { spread, Tag } from '#ui/drawing/scenes/timeline/parts.ts';
import { groups, pairs, sum } from 'd3-array';
import type { ReactNode } from 'react';
import type { Lane } from './layout.ts';
import type { Note } from './sleeps.ts';
import { ENDS, type Run } from './workers.ts';

/** The most dots that fit under one second. */
const ROWS = 12;

interface CallsProps {
  readonly run: Run;
  readonly notes: readonly Note[];
  readonly lane: Lane;
}

/** What a worker does, under its axis: an arc for each sleep, and a dot for each Redis call. */
export function Calls({ run, notes, lane: { x, axis, floor, width, isNarrow } }: CallsProps): ReactNode {
  const depth = floor.height * 0.36;
  // Thousands of checks can share a few hundred pixels, so each position is drawn once.
  const stops = [...new Set([...run.checks, ...run.wakes].map((at) => Math.round(x(at))))].toSorted((a, b) => a - b);
  const sleeps = pairs(stops);
  function arc([start, end]: [number, number], reached: number): string {
    const share = Math.min((reached - start) / (end - start), 1);
    const [across, down] = [(end - start) * share, 2 * Math.min(depth, (end - start) / 2) * share];
    return share > 0 ? `M${start},${axis}q${across / 2},${down} ${across},${2 * down * (1 - share)}` : '';
  }

  const sent = run.sent.filter((at) => at <= ENDS);
  const seconds = groups(sent, (at) => Math.floor(at / 1000)).map(([, calls]) => calls);
  const hidden = sum(seconds, ({ length }) => Math.max(length - ROWS, 0));
  const top = floor.height / 6;
  const pitch =
    (floor.height - top) / Math.min(Math.max(...seconds.map(({ length }) => length), isNarrow ? 9 : 7), ROWS);
  const dots = seconds.flatMap((calls) =>
    calls
      .slice(0, ROWS)
      .map((at, row) => ({ at, d: `M${x(calls[0]!).toFixed(1)},${(axis + top + 2 + row * pitch).toFixed(1)}h0` })),
  );

  const spans = notes
    .map((note) => ({ ...note, x: x((note.from + note.to) / 2), width: textWidth(note.text, labelSize(isNarrow)) + 6 }))
    .filter((span) => x(span.to) - x(span.from) > span.width / 2);
  const nudges = spread(spans, 0, width, Infinity);
  return (
    <>
      <TimedPath d={(now) => sleeps.map((sleep) => arc(sleep, x(now))).join('')} tone="due" weight={2} />
      <TimedPath d={(now) => dots.map(({ at, d }) => (at <= now ? d : '')).join('')} tone="ink" weight={pitch * 0.8} />
      {hidden > 0 ? (
        <Label x={width / 2} y={axis + depth} anchor="middle">
          <Tag>+{hidden} calls not drawn</Tag>
        </Label>
      ) : (
        nudges &&
        spans.map(({ from, text, ...span }, index) => (
          <Label
            key={from}
            x={span.x + nudges[index]!}
            y={axis + floor.height - (isNarrow ? 18 : 22)}
            anchor="middle"
            tone="due"
            isSilent
          >
            {text}
          </Label>
        ))
      )}
    </>
  );
}
