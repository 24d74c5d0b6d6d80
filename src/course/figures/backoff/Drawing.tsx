import { DAY, HOUR, MINUTE, SECOND } from '#lib/time.ts';
import { count } from '#lib/words.ts';
import { MAIL } from '#engine/queue/index.ts';
import { Ground, JOB_SIZE, labelSize, textWidth, Tray, Verdict, type JobState } from '#ui/drawing/cast/index.ts';
import { Axis, Dot, KeyList, Label, Path, Timed } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { tickStep, ticks } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { formatWait } from '../shared/data/format-wait.ts';
import { Hops } from '../shared/drawings/Hops.tsx';
import { belowService, Outage } from '../shared/drawings/Outage.tsx';
import { capOf, finalRetry, JOB, retriesOf, type BackoffActions, type BackoffState } from './scenario.ts';

export const HEIGHT = { wide: 424, narrow: 380 };
/** How far below the floor's edge each row starts, in px. */
const ROWS = { waits: 27, lateness: 55, verdict: 62, axis: 98, end: 128 };
/** The room that the job and its name need beside and above its feet. */
const MARGIN = JOB_SIZE.width / 2 + 6;
const HEADROOM = JOB_SIZE.height + 22;
/** Lateness up to this share of the outage is drawn as a success. */
const SHORT_OVERRUN = 0.1;
/** The units for the axis, with their lengths in ms. */
const UNITS = Object.entries({ ms: 1, s: SECOND, min: MINUTE, h: HOUR, day: DAY, year: 365.25 * DAY });

/**
 * The job hops from one attempt to the next, twice as far each time, and is upset whenever it lands in the outage. The
 * service recovers while it is in mid-air, so a red bar grows until it lands, succeeds and is told how late it is.
 * A cap is a ceiling over the hops: they grow until they touch it, and then stay the same size.
 */
export function Drawing({
  frame,
  act,
  width,
  height,
  isNarrow,
}: DrawingProps<BackoffState, BackoffActions>): ReactNode {
  const { current, outage, now, isCapped } = frame.state;
  const retries = retriesOf(frame.state);
  const last = retries.at(-1)!;
  const next = retries[current - 1]!;
  const end = last.at * 1.06;
  const floor = height - ROWS.end;
  const x = scaleLinear([0, end], [MARGIN, width - MARGIN / 2]);
  const [symbol, unit] = UNITS.findLast(([, size]) => end >= 3 * size)!;
  const withUnit = (amount: number): string => (unit < DAY ? `${amount} ${symbol}` : count(amount, symbol));
  const step = Math.ceil(unit * tickStep(0, end / unit, 60));
  const hasLanded = now === next.at;
  const isPaid = hasLanded && now >= outage;
  const isLost = hasLanded && !isPaid && next === last;
  const landed: JobState = isPaid ? 'finished' : isLost ? 'lost' : 'late';
  const lateness = next.at - outage;
  const tone = !isLost && lateness <= outage * SHORT_OVERRUN ? 'success' : 'lost';
  const verdict = isLost ? 'Out of attempts' : lateness > 0 ? `${formatWait(lateness)} late` : 'Just in time';
  const isOnLeft = x(next.at) < 0.6 * width;
  // Both scales are the same with and without the cap, so that the two runs can be compared.
  const longest = retriesOf({ ...frame.state, isCapped: false }).at(-1)!.delay;
  const rise = scaleLinear([0, longest], [0, floor - belowService(isNarrow) - HEADROOM]);
  const cap = capOf(frame.state);
  const capLabel = `cap: ${formatWait(cap)}`;
  const isRightClear =
    x(retries[finalRetry(frame.state) - 1]!.at) + 2 * MARGIN + textWidth(capLabel, labelSize(isNarrow)) < width;
  return (
    <>
      <Outage
        service="Payments"
        min={step}
        max={step * Math.floor(end / step)}
        step={step}
        value={outage}
        scale={x}
        bottom={floor}
        onChange={(ms) => act('outage', ms)}
      />
      <Ground y={floor} />
      {isCapped && (
        <>
          <Path d={`M0,${floor - rise(cap) - 2}H${width}`} tone="ink" instant />
          <Label
            x={isRightClear ? width - MARGIN / 2 : 2 * MARGIN}
            y={floor - rise(cap) - 23}
            anchor={isRightClear ? 'end' : 'start'}
            tone="ink"
            strong
          >
            {capLabel}
          </Label>
        </>
      )}
      <Axis
        scale={x}
        y={floor + ROWS.axis}
        ticks={ticks(0, x.invert(width - 40) / unit, width / 140).map((tick) => tick * unit)}
        format={(ms) => (ms === 0 ? '0' : withUnit(Number((ms / unit).toPrecision(4))))}
      />
      {retries.slice(0, current).map(({ at, delay }) => {
        const [left, span, wait] = [x(at - delay), x(delay) - x(0), formatWait(delay)];
        const fits = (text: string, room: number): boolean => textWidth(text, labelSize(isNarrow)) <= room;
        const label = fits(`wait ${wait}`, span - 8) ? `wait ${wait}` : fits(wait, span + 2) ? wait : undefined;
        return (
          <Fragment key={at}>
            <Tray x={left + 1} y={floor + ROWS.waits} width={span - 2} height={22} />
            {(label || current === 1) && (
              <Label
                x={left + (label ? span / 2 : span + 4)}
                y={floor + ROWS.waits + 2}
                anchor={label ? 'middle' : 'start'}
                tone="due"
                strong
                isSilent
              >
                {label ?? `wait ${wait}`}
              </Label>
            )}
            {!label && current > 1 && at === delay && span > 6 && textWidth(wait, labelSize(isNarrow)) < MARGIN && (
              <Label x={left + span - 7} y={floor + ROWS.waits + 2} anchor="end" tone="due" strong isSilent>
                {wait}
              </Label>
            )}
          </Fragment>
        );
      })}
      {now >= outage && lateness > 0 && (
        <>
          <Path d={`M${x(outage)},${floor}v${ROWS.waits}m0,22V${floor + ROWS.verdict}`} tone={tone} instant />
          <Timed
            className="solid"
            tone={tone}
            at={(time) => ({ x: x(outage), y: floor + ROWS.lateness, width: x(time) - x(outage), height: 5 })}
          />
        </>
      )}
      {(isPaid || isLost) && (
        <Verdict
          x={isOnLeft ? Math.min(x(outage), 0.4 * width) : x(next.at)}
          y={floor + ROWS.verdict}
          anchor={isOnLeft ? 'start' : 'end'}
          text={verdict}
          tone={tone}
        />
      )}
      {[{ at: 0, delay: frame.state.delay }, ...retries].map(({ at, delay }, index) => {
        const radius = Math.min(Math.max((x(delay) - x(0)) / 2, 3), 11);
        const [colour, mark] =
          at > now
            ? (['muted', index + 1] as const)
            : at < outage
              ? (['lost', '×'] as const)
              : (['success', '✓'] as const);
        return (
          <Dot key={at} x={x(at)} y={floor + radius} radius={radius} tone={colour} hollow={at > now} instant>
            {radius >= 8 && mark}
          </Dot>
        );
      })}
      <Hops
        name={JOB}
        scale={1}
        state={hasLanded ? landed : now >= outage ? 'kept' : 'waiting'}
        times={[0, ...retries.map(({ at }) => at)]}
        made={current}
        x={x}
        floor={floor}
        rise={rise}
      />
      <KeyList
        name={MAIL.delayed}
        members={frame.keys.sortedSet(MAIL.delayed)}
        marks={() => ({ head: true, due: hasLanded })}
      />
    </>
  );
}
