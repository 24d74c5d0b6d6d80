import { scaleLinear } from 'd3-scale';
import { useMemo, type ReactNode } from 'react';
import { useLanded } from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import { PlayheadContext } from '../../motion.ts';
import { placement, relativeX, useStage } from '../../stage-context.ts';
import { Clock, type ClockOptions } from '../timeline/Clock.tsx';
import { measureTimeline } from '../timeline/measures.ts';
import '../timeline/timeline.css';
import type { Measures } from './measures.ts';
import type { DelayedJob } from './types.ts';

export type DraggableClock = ClockOptions & { readonly drag: NonNullable<ClockOptions['drag']> };

interface DelayedRowProps {
  readonly delayed: readonly DelayedJob[];
  readonly now: number;
  readonly clock: DraggableClock | undefined;
  readonly measures: Measures;
  /** The jobs that are passing through the ruler, whose times make way for them. */
  readonly passing: readonly string[];
}

/** Half the clock's width with its arrows, in px. */
const CLOCK_REACH = 38;

/** The sky, the due zone and the ruler. Jobs are evenly spaced in due order, so the ruler gives each one's time. */
export function DelayedRow({ delayed, now, clock, measures, passing }: DelayedRowProps): ReactNode {
  const stage = useStage();
  const { width, height, isNarrow } = stage;
  const { slots, header, top, axis, underside, set } = measures;
  const labelWidth = 4.5 * set.lineHeight;
  const playhead = useMemo(() => ({ time: now, liveTime: undefined }), [now]);
  const passedAt = (time: number): number => delayed.filter(({ due }) => due <= time).length;
  // A clock that can be dragged needs a position for every time. It is past a job exactly when that job is due.
  const { min = now, max = now + 1 } = clock?.drag ?? {};
  const times = [...new Set([min, ...delayed.flatMap(({ due }) => [due - 1, due]), max])]
    .filter((time) => time >= min && time <= max)
    .toSorted((a, b) => a - b);
  const positionAt = (time: number): number => {
    const hasJustPassed = time === min || delayed.some(({ due }) => due === time);
    return Math.min(slots(passedAt(time) + (hasJustPassed ? 0 : 0.3)), width - CLOCK_REACH - (max - time) * 4);
  };
  const x = scaleLinear(times, times.map(positionAt));
  const crossed = Math.min(Math.floor(slots.invert(x(now))), passedAt(now));
  const labels = useLanded(delayed, delayed.map(({ status }) => status).join());
  return (
    <>
      <div className="delayed-sky" style={{ height: axis }} />
      {clock ? (
        <PlayheadContext value={playhead}>
          <Clock
            {...clock}
            measures={{ ...measureTimeline(width, height, isNarrow, [0, 1]), x, header: 2 * header, axis }}
          />
        </PlayheadContext>
      ) : (
        passedAt(now) > 0 && (
          <div className="delayed-sky is-due" style={{ height: axis, width: relativeX(slots(passedAt(now)), stage) }} />
        )
      )}
      {clock && delayed[crossed]?.status === 'delayed' && x(now) > slots(crossed) && (
        // The now line passes behind a job's labels. Near the stage's edge, that can be a job that is already due.
        <div
          className={crossed < passedAt(now) ? 'job-pad is-due' : 'job-pad'}
          style={placement(
            {
              x: slots(crossed + 0.5) - labelWidth / 2,
              y: top,
              width: labelWidth,
              height: 2 * set.lineHeight + 2,
            },
            stage,
          )}
        />
      )}
      <div className="ruler delayed-ruler" style={{ top: axis, height: underside - axis }} />
      <div aria-hidden="true">
        {(labels.length === delayed.length ? labels : delayed).map(({ member, time }, index) => (
          <Label key={member} x={slots(index + 0.5)} y={axis + (isNarrow ? 2 : 4)} anchor="middle" tone={time.tone}>
            <span className={passing.includes(member) ? 'tick-label is-in-the-way' : 'tick-label'}>{time.text}</span>
          </Label>
        ))}
      </div>
    </>
  );
}
