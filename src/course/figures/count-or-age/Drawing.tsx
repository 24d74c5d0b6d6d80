import { MAIL } from '#engine/queue/index.ts';
import { Ground } from '#ui/drawing/cast/index.ts';
import { Axis, KeyList } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { SPAN_HEIGHT } from '../shared/drawings/WorkerSpan.tsx';
import { AlertChart } from './AlertChart.tsx';
import { METRICS, waitingAt, type MonitorState } from './metrics.ts';
import type { MonitorActions } from './scenario.ts';
import { TIMES } from './simulation.ts';
import { WorkerRow } from './WorkerRow.tsx';

export const HEIGHT = { wide: 424, narrow: 380 };

const WIDE = { gutter: 96, margin: 12, shelf: 36, chartHeight: 157 };
const NARROW = { gutter: 80, margin: 4, shelf: 26, chartHeight: 144 };
const CHART_GAP = 13;

/**
 * A burst of jobs arrives and sets off the count alert, although the worker soon clears it. The worker then dies, and
 * four jobs arrive one by one. They are too few for the count alert, but the oldest ages until the age alert fires.
 */
export function Drawing(props: DrawingProps<MonitorState, MonitorActions>): ReactNode {
  const { frame, act, challenge, width } = props;
  const { state } = frame;
  const { now } = state.settings;
  const { gutter, margin, shelf, chartHeight } = props.isNarrow ? NARROW : WIDE;
  const x = scaleLinear([0, TIMES.end], [gutter, width - margin]);
  const topOf = (index: number): number => shelf + SPAN_HEIGHT + margin + index * (chartHeight + CHART_GAP);
  const floor = topOf(1) + chartHeight;
  return (
    <>
      <Ground y={floor} />
      <WorkerRow state={state} x={x} y={shelf} />
      {METRICS.map((metric, index) => (
        <AlertChart
          key={metric}
          {...{ metric, state, x, margin }}
          top={topOf(index)}
          height={chartHeight}
          isPrompted={challenge === 'fast-and-quiet' || (challenge === 'count-catches' && metric === 'count')}
          onChange={(value) => act(metric, value)}
        />
      ))}
      <Axis
        scale={x}
        y={floor}
        ticks={range(0, TIMES.end, 60)}
        format={(second) => (second === 0 ? '0' : `${second / 60} min`)}
      />
      <KeyList
        name={MAIL.wait}
        label="Waiting jobs, newest first"
        members={waitingAt(state.run, now)
          .map(([id]) => id)
          .toReversed()}
      />
    </>
  );
}
