import { formatDuration } from '#lib/time.ts';
import { Label, Path, Result, TimedPath, TimedText, useStage } from '#ui/drawing/index.ts';
import { max } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { BUCKET, JOBS } from './plan.ts';
import { CAPACITY, type Traffic } from './service.ts';

const BAR_HEIGHT = 18;

interface PeakLoadProps {
  readonly traffic: Traffic;
  /** In ms after the first failure. */
  readonly now: number;
  readonly y: number;
}

/** The highest load on a service so far, against its limit. The full width is every job at the same time. */
export function PeakLoad({ traffic: { loads, crashes }, now, y }: PeakLoadProps): ReactNode {
  const x = scaleLinear([0, JOBS], [0, useStage().width]);
  const peakBy = (time: number): number => max(loads, ({ at, jobs }) => (at <= time ? jobs : 0))!;
  const crash = crashes.find((at) => at <= now);
  const tone = crash !== undefined ? 'lost' : peakBy(now) > 0 ? 'success' : 'muted';
  const top = y + 33;
  const bar = (jobs: number): string => `M0,${top}H${x(jobs)}v${BAR_HEIGHT}H0z`;
  return (
    <>
      <Result x={0} y={y + 3} tone={tone} caption={`jobs in ${BUCKET} ms`} inline>
        Peak: <TimedText text={(time) => String(peakBy(time))} />
      </Result>
      <Path d={bar(JOBS)} fill="tint" weight={0} instant />
      <TimedPath d={(time) => bar(peakBy(time))} tone={tone} fill="solid" weight={0} />
      <Path d={`M${x(CAPACITY)},${top}v${BAR_HEIGHT + 16}`} tone="ink" instant />
      <Label x={x(CAPACITY) + 6} y={top + BAR_HEIGHT + 2}>
        limit: {CAPACITY}
        {crash !== undefined && <b data-tone="lost">, first exceeded at {formatDuration(crash)}</b>}
      </Label>
    </>
  );
}
