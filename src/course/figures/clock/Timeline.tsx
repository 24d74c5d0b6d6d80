import { Axis, Handle, Label, Slot, Timed, TimedText } from '#ui/drawing/index.ts';
import { clockTime } from '#lib/words.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { FIRST_SECOND, LAST_SECOND, type ClockState } from './delayed-set.ts';
import { dragAlong, dueRegion, type Layout } from './layout.ts';

interface Props {
  readonly state: ClockState;
  readonly layout: Layout;
  readonly onChange: (second: number) => void;
}

const MINUTES = range(FIRST_SECOND, LAST_SECOND + 1, 60);
const timeText = (second: number): string => clockTime(Math.floor(second) * 1000);

/** The time axis, the due region and the clock. */
export function Timeline({ state, layout, onChange }: Props): ReactNode {
  const { isVertical, field, track } = layout;
  const region = dueRegion(layout, state.now);
  const isUnderHandle = (second: number): boolean =>
    isVertical && Math.abs(track.scale(second) - track.scale(state.now)) < 40;
  const handle = isVertical
    ? { x: -4, width: 67, height: 58, lineTo: field.x + field.width }
    : { y: 0, width: 156, height: 32, lineTo: field.y + field.height };
  return (
    <>
      <Timed at={(now) => dueRegion(layout, now)} className="band" tone="due" />
      {state.worker === 'reading' && <Slot {...region} tone="due" />}
      <Label x={field.x + 10} y={field.y + 6} tone="due" strong>
        {region.width < 140 && !isVertical ? 'Due' : 'Due: score ≤ now'}
      </Label>
      <Axis
        {...track.side(0)}
        ticks={MINUTES}
        format={(second) => (second % 120 || isUnderHandle(second) ? '' : timeText(second).slice(0, 'hh:mm'.length))}
      />
      <Handle
        label="now"
        text={timeText(state.now)}
        value={state.now}
        valueAt={(now) => now}
        {...dragAlong(layout)}
        {...handle}
        nudge={15}
        isMain
        onChange={onChange}
      >
        now{isVertical ? <br /> : ' '}
        <TimedText text={timeText} />
      </Handle>
    </>
  );
}
