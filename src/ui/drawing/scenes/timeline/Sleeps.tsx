import { range } from 'd3-array';
import { Fragment, type ReactNode } from 'react';
import { labelSize, textWidth, toPath } from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import { PathCanvas } from '../../paths.tsx';
import { TimedPath } from '../../playhead.tsx';
import type { Measures } from './measures.ts';
import { spread } from './spread.ts';
import type { Sleep } from './types.ts';

/** How far a label may be from the middle of its arc, in px. */
const MAX_NUDGE = 24;
const SAMPLES = 24;

interface SleepsProps {
  readonly sleeps: readonly Sleep[];
  readonly measures: Measures;
  /** Where jobs are falling past, in px. A label there makes way for them. */
  readonly crossings: readonly number[];
}

/** SVG path data for a sleep as far as the time `until`: half an ellipse under the axis, at most `depth` px deep. */
export function traceSleep(
  { from, to }: Pick<Sleep, 'from' | 'to'>,
  until: number,
  depth: number,
  { x, underside }: Measures,
): string {
  if (until <= from) return '';
  const radius = (x(to) - x(from)) / 2;
  const end = Math.acos(1 - 2 * Math.min((until - from) / (to - from), 1));
  const angles = range(SAMPLES + 1).map((step) => (end * step) / SAMPLES);
  return toPath(
    angles.map((angle) => ({
      x: x(from) + radius * (1 - Math.cos(angle)),
      y: underside + Math.min(depth, radius * 1.4) * Math.sin(angle),
    })),
  );
}

/** The worker's sleeps, as arcs under the axis. If their labels do not all fit, the latest ones keep theirs. */
export function Sleeps({ sleeps, measures, crossings }: SleepsProps): ReactNode {
  const { x, underside, width, isNarrow } = measures;
  const depth = isNarrow ? 13 : 29;
  const arc = (sleep: Sleep, until = sleep.to): string => traceSleep(sleep, until, depth, measures);

  const spans = sleeps.map(({ from, to, label }) => {
    const lines = isNarrow ? label : [label.join(' ')];
    return {
      x: (x(from) + x(to)) / 2,
      width: Math.max(...lines.map((line) => textWidth(line, labelSize(isNarrow)))) + 6,
    };
  });
  let nudges: number[] = [];
  for (let first = spans.length - 1; first >= 0; first -= 1) {
    const next = spread(spans.slice(first), 0, width, first === spans.length - 1 ? Infinity : MAX_NUDGE);
    if (!next) break;
    nudges = next;
  }

  return sleeps.map((sleep, index) => {
    const { from, label, tone, isAhead } = sleep;
    const nudge = nudges[index - sleeps.length + nudges.length];
    const span = spans[index]!;
    const isInTheWay = crossings.some((at) => Math.abs(at - span.x) < (span.width + measures.labelWidth) / 2);
    return (
      <Fragment key={from}>
        <PathCanvas tone={tone} weight={isAhead ? 1.5 : 2.5} dashed={Boolean(isAhead)}>
          <path d={arc(sleep)} className={isAhead ? undefined : 'sleep-arc'} />
        </PathCanvas>
        {isAhead && <TimedPath d={(time) => arc(sleep, time)} tone={tone} weight={2.5} />}
        {nudge !== undefined && (
          <Label x={span.x + nudge} y={underside + depth + (isNarrow ? 2 : 3)} anchor="middle" tone={tone}>
            <span className={isInTheWay ? 'sleep-label is-in-the-way' : 'sleep-label'}>
              {label[0]} <b>{label[1]}</b>
            </span>
          </Label>
        )}
      </Fragment>
    );
  });
}
