import { MAIL } from '#engine/queue/index.ts';
import { ordinal } from '#lib/words.ts';
import { Ground, hop, Job, useLanded, type Route } from '#ui/drawing/cast/index.ts';
import { DragInput, grid, KeyList, Label, Path } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { clamp } from 'framer-motion';
import { Fragment, useState, type ReactNode } from 'react';
import { MillisecondRuler, RULER_HEIGHT } from '../shared/drawings/MillisecondRuler.tsx';
import { judge, Queue } from './Queue.tsx';
import { arrivals, FIRST, RULER_MS, RULER_START, SECOND } from './scenario.ts';
import type { CounterOrTimestampActions, CounterOrTimestampState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 424 };
/** `pitch` is the least distance between the two jobs, and `rise` is the height of their hop. */
const WIDE = { axis: 103, scale: 0.86, pitch: 84, margin: 8, rise: 6 };
const NARROW = { axis: 100, scale: 0.8, pitch: 46, margin: 5, rise: 12 };
const POLE = 16;
const CAPTION = { width: 150, height: 26 };
/** In µs. */
const DRAG_STEP = 10;
const DRAGS = [
  { id: FIRST, action: 'first' },
  { id: SECOND, action: 'second' },
] as const;
const TIE_BREAKERS = ['timestamp', 'counter'] as const;

/**
 * `ant` hops into the next millisecond. When it has landed, its timestamp changes and no longer ties with `yak`'s, so
 * `yak` jumps back to the front of that queue. Nothing moves in the counter's queue, which was right all along.
 */
export function Drawing({
  frame: { state, keys },
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<CounterOrTimestampState, CounterOrTimestampActions>): ReactNode {
  const { axis, scale, pitch, margin, rise } = isNarrow ? NARROW : WIDE;
  const skip: Route = (from, to) => hop(Math.min(Math.abs(to.x - from.x) / 4, rise))(from, to);
  const [dragged, setDragged] = useState<string>();
  const instant = dragged !== undefined;
  const arrived = arrivals(state);
  const landed = useLanded(state, arrived.map(({ id, ms }) => id + ms).join());
  const turnOf = (name: string | undefined): number => arrived.findIndex(({ id }) => id === name);

  const x = scaleLinear([0, RULER_MS * 1000], [0, width]);
  const [early, late] = [x(arrived[0]!.us), x(arrived[1]!.us)];
  // Jobs that would overlap lean apart, except that a dragged one stays under the pointer.
  const lean = Math.max(pitch - (late - early), 0) * (instant ? turnOf(dragged) : 0.5);
  const left = clamp(pitch / 2, width - pitch * 1.5, early - lean);
  const seats = [left, clamp(left + pitch, width - pitch / 2, late)];
  const top = axis + RULER_HEIGHT + CAPTION.height;
  const tray = grid(
    { x: margin, y: top, width: width - 2 * margin, height: height - top - margin },
    { columns: 2, gap: margin },
  );

  return (
    <>
      <Ground y={axis} />
      <MillisecondRuler
        y={axis}
        milliseconds={range(RULER_START, RULER_START + RULER_MS).map((ms) => ({
          label: `clock ${ms % 1000} ms`,
          isOccupied: arrivals(landed).some((job) => job.ms === ms),
        }))}
      />
      <Path
        d={`M${seats[0]},${axis - POLE}L${early},${axis}H${late}L${seats[1]},${axis - POLE}`}
        tone="ink"
        weight={2.5}
        instant={instant}
      />
      <Label
        x={clamp(CAPTION.width / 2, width - CAPTION.width / 2, (early + late) / 2)}
        y={axis + RULER_HEIGHT + 4}
        anchor="middle"
        tone="ink"
      >
        added <b>{Math.abs(landed.first - landed.second)} µs</b> apart
      </Label>
      {DRAGS.map(({ id, action }) => (
        <Job
          key={id}
          name={id}
          x={seats[turnOf(id)]!}
          y={axis - POLE}
          state="waiting"
          scale={scale}
          detail={`${isNarrow ? '' : 'added '}${ordinal(turnOf(id) + 1)}`}
          move={{ route: skip, instant }}
        >
          <DragInput
            label={`Arrival time of ${id}`}
            text={`${state[action]} µs`}
            value={state[action]}
            min={0}
            max={RULER_MS * 1000 - DRAG_STEP}
            step={DRAG_STEP}
            scale={x}
            onChange={(value) => act(action, value)}
            onDraggingChange={(isDragging) => setDragged(isDragging ? id : undefined)}
          />
        </Job>
      ))}
      {TIE_BREAKERS.map((tieBreaker, index) => (
        <Fragment key={tieBreaker}>
          <Queue
            box={tray(index)}
            tieBreaker={tieBreaker}
            state={landed}
            isChanging={landed !== state && tieBreaker === 'timestamp'}
            scale={scale}
          />
          <p className="visually-hidden">
            With a {tieBreaker}, {state.orders[tieBreaker][0]!.member} runs first: {judge(state, tieBreaker).caption}.
          </p>
        </Fragment>
      ))}
      <KeyList
        name={MAIL.prioritized}
        members={keys.sortedSet(MAIL.prioritized)}
        marks={(_, rank) => ({ head: rank === 0 })}
      />
    </>
  );
}
