import { MAIL } from '#emq/keys.ts';
import { Actor, Axis, Bar, Dot, Handle, KeyList, Label, Lane, Line, Path } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { count } from '#ui/words.ts';
import { max, range } from 'd3-array';
import { scaleLinear, type ScaleLinear } from 'd3-scale';
import { Fragment, type ReactNode } from 'react';
import { BUCKET, bucketsOf, JOBS } from './plan.ts';
import type { HerdActions, HerdState } from './scenario.ts';
import { CAPACITY, DOWNTIME, RETRIES } from './service.ts';

type Props = DrawingProps<HerdState, HerdActions>;

const LEFT = 42;
const WAVES = { top: 86, bottom: 180 };
const CLOSE_UP = { panel: 240, top: 277, bottom: 349 };
export const HEIGHT = CLOSE_UP.bottom + 62;

const seconds = (ms: number): string => `${ms / 1000} s`;

export function Drawing(props: Props): ReactNode {
  const { frame, width } = props;
  const { crashes, served } = frame.state.traffic;
  const isUp = crashes.length === 0;
  return (
    <>
      <Actor
        kind="service"
        name={isUp ? 'Service stays up' : 'Service crashes'}
        status={served === JOBS && !isUp ? 'jobs finish late' : `${count(served, 'job')} done`}
        tone={isUp ? 'success' : 'lost'}
        x={0}
        y={0}
        width={width}
        height={36}
        inline
      />
      <Waves {...props} />
      <CloseUp {...props} />
      <KeyList
        name={MAIL.delayed}
        label="The first job to retry"
        members={frame.keys.sortedSet(MAIL.delayed).slice(0, 1)}
        marks={() => ({ head: true })}
      />
    </>
  );
}

function CountAxis({ y }: { readonly y: ScaleLinear<number, number> }): ReactNode {
  const { 1: top = 0 } = y.domain();
  const ticks = [0, top / 2, top];
  return (
    <div aria-hidden="true">
      <Path
        d={`M${LEFT},${y(0)}V${y(top)}${ticks.map((tick) => `M${LEFT},${y(tick)}h-3`).join('')}`}
        weight={1}
        instant
      />
      {ticks.map((tick) => (
        <Label key={tick} x={LEFT - 6} y={y(tick) - 11} anchor="end">
          {tick}
        </Label>
      ))}
    </div>
  );
}

/** Every retry on a fixed scale, above a strip that shows when the service is down. */
function Waves({ frame, width }: Props): ReactNode {
  const { delay, jitter, traffic } = frame.state;
  const { top, bottom } = WAVES;
  const x = scaleLinear([0, delay * 2 ** RETRIES], [LEFT, width - 14]);
  const y = scaleLinear([0, JOBS], [bottom, top]);
  const bars = (isServed: boolean): string =>
    traffic.loads
      .filter((load) => load.isServed === isServed)
      .map(({ at, jobs }) => `M${x(at)},${bottom}V${y(jobs)}`)
      .join('');
  return (
    <>
      <Path
        d={`M${x(0)},${top}H${x(delay)}V${bottom + 48}L${width - 8},${CLOSE_UP.panel + 1}H8L${x(0)},${bottom + 48}z`}
        fill="tint"
        weight={0}
      />
      <Label x={0} y={44} tone="ink" strong>
        Retries per {BUCKET} ms
      </Label>
      <CountAxis y={y} />
      {range(1, RETRIES + 1).map((retry) => {
        const centre = x(delay * (2 ** retry - 1));
        const height = jitter === 0 ? bottom - top : 0;
        return (
          <Fragment key={retry}>
            <Line from={{ x: centre, y: top }} to={{ x: centre, y: bottom }} dashed />
            <Bar x={centre - 3} y={bottom - height} width={6} height={height} tone="lost" order={retry - 1} />
            <Label x={centre} y={top - 21} anchor="middle" tone={jitter === 0 ? 'lost' : 'muted'}>
              {jitter === 0 ? `wave ${retry}` : 'no jitter'}
            </Label>
          </Fragment>
        );
      })}
      <Path d={bars(true)} tone="success" instant />
      <Path d={bars(false)} tone="lost" instant />
      <Lane x={LEFT} y={bottom + 3} width={width - 14 - LEFT} height={20} tone="success" />
      <Label x={x(5.25 * delay)} y={bottom + 4} anchor="middle" tone="success">
        service up
      </Label>
      {traffic.crashes.map((at) => (
        <Fragment key={at}>
          <Bar x={x(at)} y={bottom + 3} width={x(DOWNTIME) - LEFT} height={20} tone="lost" instant />
          {x(DOWNTIME) - LEFT > 12 && (
            <Dot x={x(at + DOWNTIME / 2)} y={bottom + 13} radius={6} tone="lost" instant>
              {x(DOWNTIME) - LEFT > 38 ? 'down' : '×'}
            </Dot>
          )}
        </Fragment>
      ))}
      <Axis scale={x} y={bottom + 24} format={seconds} />
    </>
  );
}

/** The first retry, scaled to fit. */
function CloseUp({ frame, act, width }: Props): ReactNode {
  const { delay, jitter, times, traffic } = frame.state;
  const { panel, top, bottom } = CLOSE_UP;
  const buckets = bucketsOf(times).filter(({ length }) => length > 0);
  const peak = max(buckets, ({ length }) => length)!;
  const x = scaleLinear([0, delay], [LEFT, width - 24]);
  const y = scaleLinear([0, Math.max(peak, CAPACITY + 10)], [bottom, top]).nice(4);
  const servedAt = new Set(traffic.loads.filter(({ isServed }) => isServed).map(({ at }) => at));
  const bars = (isServed: boolean): string =>
    buckets
      .filter(({ x0 = 0 }) => servedAt.has(x0) === isServed)
      .map(({ x0 = 0, length }) => `M${x(x0)},${bottom}V${y(length)}H${x(x0 + 0.8 * BUCKET)}V${bottom}z`)
      .join('');
  return (
    <>
      <Lane x={0} y={panel} width={width} height={HEIGHT - panel} label="Close-up: first retry" tone="ink" />
      <Label x={width - 10} y={panel + 6} anchor="end" tone={peak > CAPACITY ? 'lost' : 'success'} strong>
        peak: {peak} jobs
      </Label>
      <CountAxis y={y} />
      <Path d={bars(true)} tone="success" fill="solid" weight={0.3} instant />
      <Path d={bars(false)} tone="lost" fill="solid" weight={jitter === 0 ? 2 : 0.3} instant />
      <Line from={{ x: LEFT, y: y(CAPACITY) }} to={{ x: x(delay), y: y(CAPACITY) }} tone="ink" dashed />
      <Label x={LEFT + 8} y={y(CAPACITY) - 21} tone="ink">
        crashes above {CAPACITY}
      </Label>
      <Axis scale={x} y={bottom} ticks={x.ticks(2)} format={seconds} />
      <Handle
        label="Earliest retry"
        text={`${(delay * (100 - jitter)) / 100} ms after the failure, jitter ${jitter / 100}`}
        min={0}
        max={100}
        step={5}
        value={100 - jitter}
        scale={scaleLinear([0, 100], x.range())}
        y={bottom + 28}
        width={196}
        onChange={(percent) => act('jitter', 100 - percent)}
      >
        jitter {jitter / 100}: wait {jitter > 0 && `${(delay * (100 - jitter)) / 100_000}–`}
        {seconds(delay)}
      </Handle>
    </>
  );
}
