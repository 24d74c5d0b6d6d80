import type { Frame } from '#engine/replay/index.ts';
import { Label, Result, Timed, TimedPath, TimedText, type Point } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { describeLateness, keyOf, timeOf, untilNextWake, type ClockState, type Span } from './delayed-set.ts';
import type { Layout } from './layout.ts';

interface Props {
  readonly frame: Frame<ClockState>;
  readonly layout: Layout;
}

/** Room for the text on either side of now, in px. */
const TEXT_WIDTH = 140;

/** Under a horizontal axis, where no pole or card can be in the way. */
function belowAxis({ field, track }: Layout, second: number): Point {
  const { x, y } = track.point(second, 32);
  return { x: Math.min(Math.max(x, TEXT_WIDTH), field.width - TEXT_WIDTH), y };
}

/** Path data for spans of time along the axis. */
function bars({ point }: Layout, spans: readonly Span[]): string {
  return spans
    .filter(({ from, to }) => from < to)
    .map(({ from, to }) => `M${point(from).x},${point(from).y}L${point(to).x},${point(to).y}`)
    .join('');
}

/** How late the oldest due job is or, if none is due, how late the last claim was. */
export function Lateness({ frame: { state, keys }, layout }: Props): ReactNode {
  const { scoring, due, claims, lateness } = state;
  const { isVertical, field } = layout;
  const from = due > 0 ? timeOf(keys.sortedSet(keyOf(scoring))[0]!.score, scoring) / 1000 : claims[0]?.from;
  if (from === undefined) return null;
  const until = (now: number): number => (due > 0 ? now : claims[0]!.to);
  // Centres the text under a long bar, without letting it pass the end of a short one.
  const textEnd = (now: number): number => Math.min(until(now), (from + until(now)) / 2 + 65);
  const isLate = until(state.now) > from;
  const tone = isLate ? 'lost' : due > 0 ? 'due' : 'success';
  return (
    <>
      <TimedPath d={(now) => bars(layout, [...claims, { from, to: until(now) }])} tone="lost" weight={6} />
      <Timed at={(now) => (isVertical ? { x: field.x + 16, y: 24 } : belowAxis(layout, textEnd(now)))}>
        <Result x={-6} y={0} anchor={isVertical ? 'start' : 'end'} tone={tone}>
          {tone === 'success' && `✓ ${lateness.filter((late) => late === 0).length} `}
          <TimedText text={(now) => describeLateness(until(now) - from, due === 0)} />
        </Result>
      </Timed>
    </>
  );
}

/** The gap between now and the next due time, which is how long a worker can sleep. */
export function NextJob({ frame: { state }, layout }: Props): ReactNode {
  const sleep = untilNextWake(state);
  if (sleep === undefined) return null;
  const due = state.now + sleep / 1000;
  return (
    <>
      <TimedPath d={(now) => bars(layout, [{ from: now, to: due }])} tone="due" weight={6} />
      {!layout.isVertical && (
        <Timed at={(now) => belowAxis(layout, now)}>
          <Label x={8} y={8} tone="due" strong>
            <TimedText text={(now) => `next job in ${Math.ceil(due - now)} s`} />
          </Label>
        </Timed>
      )}
    </>
  );
}
