import { formatDuration } from '#lib/time.ts';
import { MAIL } from '#engine/queue/index.ts';
import {
  Axis,
  Dot,
  Job,
  JOB,
  KeyList,
  Label,
  Lane,
  Path,
  Result,
  Timed,
  TimedPath,
  TimedText,
} from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { tickStep, ticks } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BELOW_SERVICE, Outage } from '../shared/drawings/Outage.tsx';
import { hopOf } from './hop.ts';
import { retriesOf, type BackoffActions, type BackoffState } from './scenario.ts';

export const HEIGHT = 380;
const TRACK = 262;
const WAITS = TRACK + 17;
const LATENESS = WAITS + 34;
const AXIS = HEIGHT - 28;
const CARD_WIDTH = 76;
/** How far the card's top is above the point that it marks. */
const LIFT = JOB.compactHeight + 14;
/** A millisecond, second, minute, hour, day and year, in ms. */
const UNITS = [1, 1000, 60_000, 3_600_000, 86_400_000, 365.25 * 86_400_000];

export function Drawing({ frame, act, width }: DrawingProps<BackoffState, BackoffActions>): ReactNode {
  const { current, outage, now } = frame.state;
  const retries = retriesOf(frame.state);
  const last = retries.at(-1)!;
  const next = retries[current - 1]!;
  const end = last.at * 1.06;
  const x = scaleLinear([0, end], [12, width - 12]);
  const rise = scaleLinear([0, last.delay], [0, TRACK - BELOW_SERVICE - LIFT - 8]);
  const hops = retries.map(({ at, delay }) => hopOf({ from: at - delay, to: at, x, y: TRACK, rise: rise(delay) }));
  const hop = hops[current - 1]!;
  const unit = UNITS.findLast((size) => end >= 3 * size)!;
  const step = Math.ceil(unit * tickStep(0, end / unit, 60));
  const hasLanded = now === next.at;
  const isPaid = hasLanded && now >= outage;
  const isLost = hasLanded && !isPaid && next === last;
  const tone = isPaid ? 'success' : isLost ? 'lost' : 'due';
  const landedState = isPaid ? 'finished' : isLost ? 'lost' : 'due';
  const keepInside = (centre: number, size: number): number => Math.min(Math.max(centre, size / 2), width - size / 2);
  return (
    <>
      <Outage
        service="Payments"
        min={step}
        max={step * Math.floor(end / step)}
        step={step}
        value={outage}
        scale={x}
        bottom={TRACK}
        onChange={(ms) => act('outage', ms)}
      />
      <Axis
        scale={x}
        y={AXIS}
        ticks={ticks(0, x.invert(width - 30) / unit, width / 140).map((tick) => tick * unit)}
        format={(ms) => (ms === 0 ? '0' : formatDuration(ms, 'rough'))}
      />
      <Path d={hops.map(({ trail }) => trail(Infinity)).join('')} dashed instant />
      <TimedPath d={(time) => hops.map(({ trail }) => trail(time)).join('')} tone="due" weight={3} />
      <TimedPath d={(time) => `M${x(time)},${hop.pointAt(time).y}h0`} tone="due" weight={10} />
      {retries.slice(0, current).map(({ at, delay }) => {
        const [left, span] = [x(at - delay), x(delay) - x(0)];
        const fits = (text: string): boolean => span + 3 > 7.4 * text.length;
        const label = [`wait ${formatDuration(delay, 'rough')}`, formatDuration(delay, 'rough')].find(fits);
        return (
          <Fragment key={at}>
            <Lane x={left + 1} y={WAITS} width={Math.max(span - 2, 0)} height={24} tone="due" instant />
            {current === 1 && !label ? (
              <Label x={left + span + 4} y={WAITS + 3} tone="due" strong>
                wait {formatDuration(delay, 'rough')}
              </Label>
            ) : (
              label && (
                <Label x={left + span / 2} y={WAITS + 3} anchor="middle" tone="due" strong>
                  {label}
                </Label>
              )
            )}
          </Fragment>
        );
      })}
      {now >= outage && next.at > outage && (
        <>
          <Path d={`M${x(outage)},${TRACK}v15m0,28V${LATENESS + 6}`} tone="lost" instant />
          <Timed
            className="solid"
            tone="lost"
            at={(time) => ({ x: x(outage), y: LATENESS + 1, width: x(time) - x(outage), height: 4 })}
          />
          <Result x={Math.min(x(outage), width - 160)} y={LATENESS + 8} tone="lost">
            <TimedText
              text={(time) => (time > outage ? `${formatDuration(Math.round(time - outage), 'rough')} late` : '')}
            />
          </Result>
        </>
      )}
      {[...[{ at: 0, delay: frame.state.delay }, ...retries].entries()].map(([retry, { at, delay }]) => {
        const radius = Math.min(Math.max((x(delay) - x(0)) / 2, 3), 11);
        const isHere = retry === current && hasLanded;
        const hasFailed = retry < current || (isHere && isLost);
        return (
          <Dot
            key={retry}
            x={x(at)}
            y={TRACK}
            radius={radius}
            tone={hasFailed ? 'lost' : isHere ? tone : 'muted'}
            hollow={!hasFailed && !isHere}
            instant
          >
            {radius >= 8 && (hasFailed ? '×' : isHere && isPaid ? '✓' : retry)}
          </Dot>
        );
      })}
      <KeyList
        name={MAIL.delayed}
        members={frame.keys.sortedSet(MAIL.delayed)}
        marks={() => ({ head: true, due: hasLanded })}
      >
        {({ member }) => (
          <Timed
            at={(time) => ({ x: keepInside(x(time), CARD_WIDTH) - CARD_WIDTH / 2, y: hop.pointAt(time).y - LIFT })}
          >
            <Job name={member} x={0} y={0} width={CARD_WIDTH} state={hasLanded ? landedState : 'waiting'} instant />
          </Timed>
        )}
      </KeyList>
    </>
  );
}
