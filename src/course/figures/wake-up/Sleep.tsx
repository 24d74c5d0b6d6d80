import { Trace } from '#ui/drawing/cast/index.ts';
import { Label, Path, TimedPath } from '#ui/drawing/index.ts';
import { traceSleep, type Measures } from '#ui/drawing/scenes/timeline/parts.ts';
import type { ReactNode } from 'react';
import { ADDED_AT, DELAY, WELCOME_DUE, type WakeUpState } from './scenario.ts';

/** The sleep is this figure's subject, so its band is this much deeper than usual, in px. */
export const EXTRA_DEPTH = 30;

/** The sleep that the worker planned, as a deep arc, and the shorter one that replaces it once the marker has arrived. */
export function Sleep({ phase, alarm, now, measures }: WakeUpState & { readonly measures: Measures }): ReactNode {
  const { x, underside, tray } = measures;
  const depth = tray.y - underside - 9;
  const isCut = alarm < WELCOME_DUE;
  const isOver = phase === 'claimed';
  const tone = !isCut && now > ADDED_AT + DELAY ? 'lost' : 'due';

  const planned = (until: number): string => traceSleep({ from: 0, to: WELCOME_DUE }, until, depth, measures);
  const shorter = (until: number): string => traceSleep({ from: ADDED_AT, to: alarm }, until, depth * 0.42, measures);
  /** Closes the part of an arc that has passed, so that it can be filled. */
  const close = (arc: string): string => arc && `${arc}V${underside}`;

  return (
    <div aria-hidden="true">
      <Path d={planned(WELCOME_DUE)} tone={isCut ? 'muted' : tone} weight={isCut ? 0.75 : 1.5} dashed instant />
      <TimedPath d={(time) => close(planned(isCut ? ADDED_AT : time))} tone={tone} weight={2.5} fill="tint" />
      {isCut && (
        <Trace>
          <Path d={shorter(alarm)} tone="due" dashed instant />
          <TimedPath d={(time) => close(shorter(time))} tone="due" weight={2.5} fill="tint" />
        </Trace>
      )}
      {/* The claimed jobs fall past these labels. */}
      <Trace key={`${isCut} ${isOver}`} isOnRoute={isOver}>
        {isCut && (
          <Label x={x(ADDED_AT) - 6} y={underside + 5} anchor="end" tone="due" strong>
            {measures.width < 320 ? 'cut' : 'cut short'}
          </Label>
        )}
        <Label x={x(ADDED_AT) + 8} y={underside + depth * (isCut ? 0.52 : 0.3)} tone={tone}>
          {isOver ? 'slept' : 'sleeps'} <b>until {alarm} s</b>
        </Label>
      </Trace>
    </div>
  );
}
