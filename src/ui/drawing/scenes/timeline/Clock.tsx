import { use, type ReactNode } from 'react';
import { labelSize, textWidth } from '../../cast/index.ts';
import { DragInput, type Drag } from '../../DragInput.tsx';
import { Label } from '../../Label.tsx';
import { PlayheadContext } from '../../motion.ts';
import { Timed, TimedText, usePlayhead } from '../../playhead.tsx';
import type { Measures } from './measures.ts';

export interface ClockOptions {
  /** A time as the clock shows it. */
  readonly format: (time: number) => string;
  /** The word above the time, such as its day. Defaults to “now”. */
  readonly caption?: (time: number) => string;
  /** The number that scores are compared with at a time. It follows the word “now” wherever it fits. */
  readonly score?: ((time: number) => number) | undefined;
  /** Shifts a time into the zone that the hands show. Defaults to UTC. */
  readonly toLocal?: ((time: number) => number) | undefined;
  /** Whether dragging it is the first thing to try, in place of the primary button. */
  readonly isMain?: boolean;
  /** Lets the reader drag it by its face or its line. A tap on one of its arrows moves it by `nudge`. */
  readonly drag?:
    | (Pick<Drag, 'min' | 'max' | 'step' | 'snapTo' | 'onChange'> & {
        readonly nudge: number;
        readonly isOnlyControl?: boolean;
        /** Whether a press on the axis brings the clock there. Leave it out if the axis holds the jobs' labels. */
        readonly hasTrack?: boolean;
      })
    | undefined;
}

/** How far the time is from the middle of the clock, and how wide it is, in px. */
const READOUT = { wide: { gap: 52, width: 104 }, narrow: { gap: 44, width: 84 } };

/** How far the track reaches above the axis, in px. That covers the dots on the axis, but stays clear of the jobs. */
const TRACK_OVERHANG = 6;

/** The width of a tabular digit, in em. */
const DIGIT_EMS = 0.62;

/** The seconds in one turn of each hand. The hands read the playhead as Unix seconds. */
const HANDS = { hour: 43_200, minute: 3600, second: 60 };

function Hand({ kind, toLocal }: Pick<ClockOptions, 'toLocal'> & { readonly kind: keyof typeof HANDS }): ReactNode {
  const angle = (time: number): string => `${(((toLocal?.(time) ?? time) % HANDS[kind]) / HANDS[kind]).toFixed(4)}turn`;
  const [element, time] = usePlayhead<HTMLElement>(({ style }, now) => (style.rotate = angle(now)));
  return <i ref={element} data-hand={kind} style={{ rotate: angle(time) }} />;
}

/**
 * Chooses the readout's side of the clock, and shortens “now” and its number if they don't fit there.
 * @returns that text, the side, and the x at which each of the readout's two lines starts, in px
 */
function placeReadout(
  time: number,
  score: ClockOptions['score'],
  { x, width, isNarrow }: Measures,
): { text: string; isLeft: boolean; starts: readonly [number, number] } {
  const readout = READOUT[isNarrow ? 'narrow' : 'wide'];
  // The number has tabular digits, so that it keeps its width as it counts.
  const widthOf = (text: string): number => text.length * DIGIT_EMS * labelSize(isNarrow);
  const [left, right] = [x(time) - readout.gap, width - x(time) - readout.gap];
  const texts = score ? [`now ${score(time)}`, String(score(time))] : [];
  const isLeft = Math.max(readout.width, ...texts.map(widthOf)) > right && left > right;
  const text = texts.find((each) => widthOf(each) <= (isLeft ? left : right)) ?? 'now';
  return { text, isLeft, starts: isLeft ? [left - widthOf(text), left - readout.width] : [width, width] };
}

/** The due zone, and the clock on its line. They follow the playhead with transforms, which need no layout. */
export function Clock({
  measures,
  format,
  caption,
  score,
  toLocal,
  drag,
  isMain,
}: ClockOptions & { readonly measures: Measures }): ReactNode {
  const { x, width, header, axis, underside, isNarrow } = measures;
  const now = use(PlayheadContext).time;
  const readout = READOUT[isNarrow ? 'narrow' : 'wide'];
  const y = header / 2 + 1;
  const track = { y: axis - TRACK_OVERHANG - y, width, height: underside - axis + TRACK_OVERHANG };
  const isLeft = (time: number): boolean => placeReadout(time, score, measures).isLeft;
  const readoutX = (time: number): number => x(time) + (isLeft(time) ? -readout.gap - readout.width : readout.gap);
  const heading = score ? (time: number): string => placeReadout(time, score, measures).text : caption;
  const alignAt = (time: number): string => (score && isLeft(time) ? 'end' : 'start');
  const [text] = usePlayhead<HTMLParagraphElement>(({ style }, time) => (style.alignItems = alignAt(time)));
  return (
    <>
      <Timed at={(time) => ({ x: x(time), y: 0 })} className="due-zone">
        <span style={{ height: axis }} />
        <i style={{ top: y, height: axis - y }} />
      </Timed>
      <Timed at={(time) => ({ x: readoutX(time), y })} className="clock-readout">
        <p ref={text} style={{ width: readout.width, alignItems: alignAt(now) }} aria-hidden="true">
          {heading ? <TimedText text={heading} /> : 'now'}
          <b>
            <TimedText text={format} />
          </b>
        </p>
      </Timed>
      <Timed at={(time) => ({ x: x(time), y })} className="clock-mount">
        <span className={`clock${drag ? ' is-handle' : ''}${isMain ? ' is-main-handle' : ''}`}>
          <span className="clock-face">
            {(['hour', 'minute', 'second'] as const).map((kind) => (
              <Hand key={kind} kind={kind} toLocal={toLocal} />
            ))}
          </span>
          {drag && (
            <DragInput
              {...drag}
              label="now"
              text={caption ? `${caption(now)} ${format(now)}` : format(now)}
              // A slider would round a paused time up, and an arrow key would then skip a step.
              value={Math.floor(now)}
              scale={x}
            >
              <span className="clock-line-target" style={{ height: axis - y }} />
              {/* The track cancels out the clock's movement, so that it stays on the axis. */}
              {drag.hasTrack && <Timed at={(time) => ({ ...track, x: -x(time) })} className="drag-track" />}
            </DragInput>
          )}
        </span>
      </Timed>
    </>
  );
}

/** Names the due zone and counts its jobs, as far as the clock leaves room. */
export function DueHeading({
  due,
  now,
  score,
  measures,
}: Pick<ClockOptions, 'score'> & {
  readonly due: number;
  readonly now: number;
  readonly measures: Measures;
}): ReactNode {
  const { x, width, header, isNarrow } = measures;
  const readout = READOUT[isNarrow ? 'narrow' : 'wide'];
  const left = isNarrow ? 8 : 16;
  // Near the end of the axis, the time moves to the clock's left.
  const room = Math.min(x(now) - readout.gap + 4, width - 2 * (readout.gap + readout.width)) - left;
  function fit(text: string, row: 0 | 1): ReactNode {
    const needed = textWidth(text.replace('≤', '<'), labelSize(isNarrow));
    if (needed > room) return null;
    if (!score) return text;
    // A number makes the readout wide enough to reach the heading as the clock passes the middle.
    return (
      <TimedText text={(time) => (left + needed <= placeReadout(time, score, measures).starts[row] ? text : '')} />
    );
  }
  return (
    <Label x={left} y={header / 2 - 18} tone="due">
      <b>{fit(due > 0 ? `${due.toLocaleString('en-GB')} due` : 'Due', 0)}</b>
      <br />
      {fit('score ≤ now', 1)}
    </Label>
  );
}
