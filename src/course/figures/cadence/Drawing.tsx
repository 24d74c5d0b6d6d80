import { MAIL } from '#engine/queue/index.ts';
import { Ground, Verdict, Worker, WORKER_SIZE, type Outcome } from '#ui/drawing/cast/index.ts';
import { Handle, KeyList, Label, Lane, Path, TimeAxis, TimedPath, TimedText } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { formatSeconds } from '#lib/time.ts';
import { count } from '#lib/words.ts';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { OPENS } from '../shared/data/jobs.ts';
import { KNOB, layOut, SLOTS, type Layout } from './layout.ts';
import { Rows } from './Rows.tsx';
import { activeAt, END, EVERY, mostAtOnce, numberOf, skippedSlots } from './runs.ts';
import { cadence, type CadenceActions, type CadenceState } from './scenario.ts';

type Props = DrawingProps<CadenceState, CadenceActions>;

/** The width of a label such as “240 s”, in px. */
const SHORT_LABEL = 50;

/** Maps seconds to px on the time scale `x`, counting from the position `origin`. */
const secondsFrom = (origin: number, x: Layout['x']): ScaleLinear<number, number> =>
  scaleLinear([0, 1], [origin, origin + x(OPENS + 1000) - x(OPENS)]);

/**
 * Time sweeps across the slots, and a job waits at its slot until the worker is free. It then moves to the time at which
 * it really starts, frowns if that is late, and its successor appears. A slot that was passed over is crossed out.
 */
export function Drawing(props: Props): ReactNode {
  const { frame, time, act, width, isMidway } = props;
  const { state } = frame;
  const { absence } = state;
  const layout = layOut(props);
  const { x, top, floor, left, worker } = layout;
  const problem = findProblem(state);
  return (
    <>
      <Ground y={floor} />
      <Worker
        x={left / 2}
        y={WORKER_SIZE.height * worker + 4}
        scale={worker}
        mood={time < OPENS + absence ? 'crashed' : problem ? 'worried' : 'awake'}
      />
      <Label x={left} y={(WORKER_SIZE.height * worker) / 2 - 14}>
        <span className="nameplate">
          <b>Worker</b> <TimedText text={(now) => activity(state, now)} />
        </span>
      </Label>
      {absence > 0 && (
        <Lane
          x={x(OPENS)}
          y={top}
          width={x(OPENS + absence) - x(OPENS)}
          height={floor - top}
          tone="lost"
          hatched
          instant
        />
      )}
      <Path d={SLOTS.map((slot) => `M${x(slot)},${top}V${floor}`).join('')} weight={0.25} instant />
      <TimeAxis scale={x} y={floor} ticks={SLOTS.filter((_, index) => !props.isNarrow || index % 2 === 0)} />
      {(isMidway || (time > OPENS && time < END)) && (
        <TimedPath d={(now) => `M${x(now)},${top}V${floor}`} tone="ink" weight={2} />
      )}
      <Rows state={state} time={time} isMidway={isMidway} {...layout} />
      {problem && <Verdict x={width - layout.clearance} y={3} anchor="end" {...problem} />}
      {state.hasOutage ? (
        <Handle
          label="Worker downtime"
          text={formatSeconds(absence)}
          {...cadence.actions.absence.params[0]}
          step={5}
          value={absence / 1000}
          scale={secondsFrom(left, x)}
          y={top - 33}
          lineTo={top}
          width={136}
          onChange={(value) => act('absence', value)}
        >
          outage {formatSeconds(absence)}
        </Handle>
      ) : (
        <>
          <Path d={`M${x(OPENS)},${top - 8}v-8H${x(OPENS + EVERY)}v8`} tone="due" weight={2} instant />
          <Label x={x(OPENS + EVERY) + 8} y={top - 23} tone="due" strong>
            due every {formatSeconds(EVERY)}
          </Label>
        </>
      )}
      <RunTime {...props} {...layout} />
      <KeyList name={MAIL.repeat} members={frame.keys.sortedSet(MAIL.repeat)} marks={() => ({ head: true })} />
    </>
  );
}

/** A round knob at the end of the first bar, so that dragging it stretches the bar. */
function RunTime({ frame: { state }, act, width, x, y, bar, clearance }: Props & Layout): ReactNode {
  const seconds = state.length / 1000;
  const [start, end] = [x(OPENS + state.absence), x(OPENS + state.absence + state.length)];
  const shift = Math.max(start + clearance - end, 0);
  const knobLeft = Math.min(end + shift, width - KNOB);
  const middle = y(OPENS) + bar / 2;
  // An outage pushes the bar towards the edge, so the label gets shorter and may have to change sides.
  const place =
    knobLeft + KNOB + SHORT_LABEL < width
      ? { x: knobLeft + KNOB + 3, y: middle - 9 }
      : {
          x: knobLeft - SHORT_LABEL > start + clearance ? knobLeft : start - clearance,
          y: y(OPENS) - 20,
          anchor: 'end' as const,
        };
  return (
    <>
      <Handle
        label="Run time"
        text={`${seconds} s`}
        {...cadence.actions.length.params[0]}
        step={5}
        value={seconds}
        scale={secondsFrom(start + shift + KNOB / 2, x)}
        y={middle - KNOB / 2}
        width={KNOB}
        height={KNOB}
        onChange={(value) => act('length', value)}
      />
      <Label {...place} tone="ink" strong backdrop>
        {/* Over the line that shows the wait, a bare number would read as its length. */}
        {(!state.hasOutage || place.x < start) && 'takes '}
        {seconds} s
      </Label>
    </>
  );
}

/** The overlaps and skipped slots so far, if there are any. */
function findProblem({ runs, length, absence }: CadenceState): Outcome | undefined {
  const [skipped, peak] = [skippedSlots(runs).length, mostAtOnce(runs)];
  const outage = absence > 0 ? (length > EVERY ? 'outage, slow runs' : 'after the outage') : undefined;
  if (peak > 1) {
    const caption =
      skipped > 0
        ? `${outage ? 'outage,' : 'and'} ${skipped} skipped`
        : (outage ?? `each takes ${formatSeconds(length)}`);
    return { text: `${peak} overlap`, caption, tone: 'lost' };
  }
  if (skipped === 0) return undefined;
  return { text: `${skipped} skipped`, caption: outage ?? 'worker fell behind', tone: 'lost' };
}

/** What the worker is doing at a time. */
function activity({ runs, absence, concurrency }: CadenceState, now: number): string {
  if (now < OPENS + absence) return 'down';
  if (runs.length === 0 || now >= END) return `${concurrency} at a time`;
  const active = activeAt(runs, now);
  if (active === 1) return `on run ${numberOf(runs.findLast(({ taken }) => taken <= now)!.slot)}`;
  return active === 0 ? 'idle' : `on ${count(active, 'run')}`;
}
