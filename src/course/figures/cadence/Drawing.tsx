import { MAIL } from '#engine/queue/index.ts';
import {
  Handle,
  KeyList,
  Label,
  Lane,
  Path,
  Result,
  TimeAxis,
  TimedPath,
  TimedText,
  Worker,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#lib/words.ts';
import { range } from 'd3-array';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { BOTTOM, Rows, rowY, TOP } from './Rows.tsx';
import { activeAt, EVERY, mostAtOnce, numberOf, skippedSlots, SPAN } from './runs.ts';
import { cadence, type CadenceActions, type CadenceState } from './scenario.ts';

export const HEIGHT = 380;
const END = OPENS + SPAN;

export function Drawing(props: DrawingProps<CadenceState, CadenceActions>): ReactNode {
  const { frame, act, width, isMidway } = props;
  const { state, time = OPENS } = frame;
  const { absence, length, runs } = state;
  const x = scaleLinear([OPENS, END], [44, width - 2]).clamp(true);
  const secondsFrom = (ms: number, shift = 0): ScaleLinear<number, number> =>
    scaleLinear([0, 1], [x(ms) + shift, x(ms + 1000) + shift]);
  // An outage pushes the first bar towards the edge, where a long pill would cover it.
  const pill = state.hasOutage ? { width: 78, prefix: '' } : { width: 122, prefix: 'takes ' };
  const slots = range(OPENS, END, EVERY);
  const [skipped, peak] = [skippedSlots(runs).length, mostAtOnce(runs)];
  const problems = [peak > 1 && `${peak} overlap`, skipped > 0 && `${skipped} skipped`].filter(Boolean);
  return (
    <>
      <Worker
        x={0}
        y={0}
        width={width}
        height={36}
        mood={time < OPENS + absence ? 'crashed' : problems.length > 0 ? 'worried' : 'awake'}
        status={<TimedText text={(now) => activity(state, now)} />}
        inline
      />
      {absence > 0 && (
        <Lane
          x={x(OPENS)}
          y={TOP}
          width={x(OPENS + absence) - x(OPENS)}
          height={BOTTOM - TOP}
          tone="lost"
          hatched
          instant
        />
      )}
      <Path d={slots.map((slot) => `M${x(slot)},${TOP}V${BOTTOM}`).join('')} weight={0.4} instant />
      <TimeAxis scale={x} y={BOTTOM} ticks={slots.filter((_, index) => !props.isNarrow || index % 2 === 0)} />
      {(isMidway || (time > OPENS && time < END)) && (
        <TimedPath d={(now) => `M${x(now)},${TOP}V${BOTTOM}`} tone="ink" weight={2} />
      )}
      <Rows state={state} x={x} />
      {/* The staircase of slots never reaches this corner. */}
      {problems.length > 0 && (
        <Result x={0} y={BOTTOM - 56} tone="lost" caption={problems[1]} backdrop>
          {problems[0]}
        </Result>
      )}
      {state.hasOutage ? (
        <Handle
          label="Worker downtime"
          text={`${absence / 1000} s`}
          {...cadence.actions.absence.params[0]}
          step={5}
          value={absence / 1000}
          scale={secondsFrom(OPENS)}
          y={TOP - 33}
          lineTo={BOTTOM}
          width={136}
          onChange={(value) => act('absence', value)}
        >
          outage {absence / 1000} s
        </Handle>
      ) : (
        <>
          <Path d={`M${x(OPENS)},${TOP - 8}v-8H${x(OPENS + EVERY)}v8`} tone="due" weight={2} instant />
          <Label x={x(OPENS + EVERY) + 8} y={TOP - 23} tone="due" strong>
            due every {EVERY / 1000} s
          </Label>
        </>
      )}
      {/* The pill is attached to the end of the first bar, so that dragging it stretches the bar. */}
      <Handle
        label="Run time"
        text={`${length / 1000} s`}
        {...cadence.actions.length.params[0]}
        step={5}
        value={length / 1000}
        scale={secondsFrom(OPENS + absence, pill.width / 2 + 4)}
        y={rowY(OPENS) - 15}
        width={pill.width}
        onChange={(value) => act('length', value)}
      >
        {pill.prefix}
        {length / 1000} s
      </Handle>
      <KeyList name={MAIL.repeat} members={frame.keys.sortedSet(MAIL.repeat)} marks={() => ({ head: true })} />
    </>
  );
}

/** What the worker is doing at a time. */
function activity({ runs, absence, concurrency }: CadenceState, now: number): string {
  if (now < OPENS + absence) return 'down';
  if (runs.length === 0 || now >= END) return `${concurrency} at a time`;
  const active = activeAt(runs, now);
  if (active === 1) return `on run ${numberOf(runs.findLast(({ taken }) => taken <= now)!.slot)}`;
  return active === 0 ? 'idle' : `on ${count(active, 'run')}`;
}
