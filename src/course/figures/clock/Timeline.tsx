import { DragInput, Label, Path, Slot, TimeAxis, Timed, TimedPath, TimedText, type Rect } from '#ui/drawing/index.ts';
import { clockTime } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { CLOSES, OPENS } from '../shared/data/jobs.ts';
import { FIRST_SECOND, LAST_SECOND, untilNextWake, type ClockState } from './delayed-set.ts';
import { dragAlong, dueRegion, type Layout } from './layout.ts';

interface Props {
  readonly state: ClockState;
  readonly layout: Layout;
}

type ClockProps = Props & { readonly onChange: (second: number) => void };

const MINUTES = range(FIRST_SECOND, LAST_SECOND + 1, 60);
const timeText = (second: number): string => clockTime(Math.floor(second) * 1000);

/** The time axis, the due region and the clock. */
export function Timeline({ state, layout, onChange }: ClockProps): ReactNode {
  const { isVertical, field, scale } = layout;
  const right = field.x + field.width - 8;
  return (
    <>
      <Timed at={(now) => dueRegion(layout, now)} className="band" tone="due" />
      {state.worker === 'reading' && <Slot {...dueRegion(layout, state.now)} tone="due" />}
      <Label x={isVertical ? right : 10} y={field.y + 6} anchor={isVertical ? 'end' : 'start'} tone="due" strong>
        {isVertical || scale(state.now) < 130 ? 'Due' : 'Due: score ≤ now'}
      </Label>
      {isVertical ? (
        <VerticalAxis state={state} layout={layout} />
      ) : (
        <>
          {scale(state.now) < right - 84 && (
            <Label x={right} y={field.y + 6} anchor="end">
              Not due yet
            </Label>
          )}
          <TimeAxis scale={scaleLinear([OPENS, CLOSES], scale.range())} y={field.y + field.height} />
        </>
      )}
      {state.size === 'few' && <NextJob state={state} layout={layout} />}
      <Clock state={state} layout={layout} onChange={onChange} />
    </>
  );
}

function VerticalAxis({ state, layout: { field, scale } }: Props): ReactNode {
  const ticks = MINUTES.map((second) => `M${field.x},${Math.round(scale(second))}h-5`).join('');
  return (
    <div aria-hidden="true">
      <Path d={`M${field.x},${scale(FIRST_SECOND)}V${scale(LAST_SECOND)}${ticks}`} weight={1} instant />
      {MINUTES.filter((second) => Math.abs(scale(second) - scale(state.now)) > 31).map((second) => (
        <Label key={second} x={field.x - 12} y={scale(second) - 9} anchor="end">
          {timeText(second).slice(0, 'hh:mm'.length)}
        </Label>
      ))}
    </div>
  );
}

/** The gap between now and the next due time, which is how long a worker can sleep. */
function NextJob({ state, layout: { isVertical, field, point } }: Props): ReactNode {
  const sleep = untilNextWake(state);
  if (sleep === undefined) return null;
  const due = state.now + sleep / 1000;
  const end = point(due);
  const text = <TimedText text={(now) => `next job in ${Math.ceil(due - now)} s`} />;
  return (
    <>
      <TimedPath d={(now) => `M${point(now).x},${point(now).y}L${end.x},${end.y}`} tone="due" weight={5} />
      {isVertical ? (
        <Label x={field.x + field.width - 4} y={field.height - 22} anchor="end" tone="due" strong>
          {text}
        </Label>
      ) : (
        <Timed at={(now) => ({ x: Math.min(point(now).x + 4, field.width - 124), y: end.y - 30 })}>
          <Label x={0} y={0} tone="due" strong backdrop>
            {text}
          </Label>
        </Timed>
      )}
    </>
  );
}

/** Like the kit's `Handle`, but it follows the playhead and works on either axis. */
function Clock({ state, layout, onChange }: ClockProps): ReactNode {
  const { isVertical, field, scale } = layout;
  const line = (now: number): Rect =>
    isVertical
      ? { x: field.x - 8, y: scale(now) - 1, width: field.width + 8, height: 2 }
      : { x: scale(now) - 1, y: 15, width: 2, height: field.y + field.height - 15 };
  const pill = (now: number): Rect =>
    isVertical
      ? { x: -2, y: scale(now) - 22, width: field.x - 4, height: 44 }
      : { x: scale(now) - 64, y: 0, width: 128, height: 30 };
  return (
    <>
      <Timed at={line} className="pill-line" />
      <Timed at={pill} className={isVertical ? 'pill clock-vertical' : 'pill'}>
        <b aria-hidden="true">
          now
          {isVertical ? (
            <>
              {' '}
              ↕<br />
            </>
          ) : (
            ' '
          )}
          <TimedText text={timeText} />
        </b>
        <DragInput
          label="now"
          text={timeText(state.now)}
          value={state.now}
          {...dragAlong(layout)}
          onChange={onChange}
        />
      </Timed>
    </>
  );
}
