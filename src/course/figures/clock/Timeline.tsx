import { Axis, Handle, Label, Slot, Timed, TimedText, type Rect } from '#ui/drawing/index.ts';
import { clockTime } from '#lib/words.ts';
import { range } from 'd3-array';
import type { ReactNode } from 'react';
import { FIRST_SECOND, LAST_SECOND, type ClockState } from './delayed-set.ts';
import { dragAlong, type Layout } from './layout.ts';

interface Props {
  readonly state: ClockState;
  readonly layout: Layout;
  readonly onChange: (second: number) => void;
}

const MINUTES = range(FIRST_SECOND, LAST_SECOND + 1, 60);
const HANDLE_WIDTH = 156;
const timeText = (second: number): string => clockTime(Math.floor(second) * 1000);

/** The first text that fits beside the handle, when the clock is `room` px from the edge. */
function fit(room: number, ...texts: string[]): string {
  return texts.find(({ length }) => length * 8 + 16 < room - HANDLE_WIDTH / 2) ?? '';
}

/** The time axis, the due region and the clock. */
export function Timeline({ state, layout, onChange }: Props): ReactNode {
  const { field, track } = layout;
  const dueRegion = (now: number): Rect => ({ ...field, width: track.scale(now) });
  return (
    <>
      <Timed at={dueRegion} className="band" tone="due" />
      {state.worker === 'reading' && <Slot {...dueRegion(state.now)} tone="due" />}
      <Label x={6} y={12} tone="due" strong>
        <TimedText text={(now) => fit(track.scale(now), 'Due: score ≤ now', 'Due')} />
      </Label>
      <Label x={field.width - 6} y={12} anchor="end">
        <TimedText text={(now) => fit(field.width - track.scale(now), 'Not due yet')} />
      </Label>
      <Axis
        {...track.side(0)}
        ticks={MINUTES}
        format={(second) => (second % 120 ? '' : timeText(second).slice(0, 'hh:mm'.length))}
      />
      <Handle
        label="now"
        text={timeText(state.now)}
        value={state.now}
        valueAt={(now) => now}
        {...dragAlong(layout)}
        y={0}
        width={HANDLE_WIDTH}
        height={32}
        lineTo={field.y + field.height}
        nudge={15}
        isMain
        onChange={onChange}
      >
        now <TimedText text={timeText} />
      </Handle>
    </>
  );
}
