import { MAIL } from '#engine/queue/index.ts';
import { Axis, KeyList, Label, Lane, Timed, Worker, type Rect } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { AlertChart, CHART_HEIGHT } from './AlertChart.tsx';
import { METRICS, waitingAt, type MonitorState } from './metrics.ts';
import type { MonitorActions } from './scenario.ts';
import { TIMES } from './simulation.ts';

const GUTTER = 78;
const WORKER = { y: 21, height: 10 };
const TOPS = { count: 44, age: 58 + CHART_HEIGHT };
const AXIS = TOPS.age + CHART_HEIGHT + 3;
export const HEIGHT = AXIS + 27;

export function Drawing(props: DrawingProps<MonitorState, MonitorActions>): ReactNode {
  const { frame, act, width } = props;
  const { state } = frame;
  const { isKilled, now } = state.settings;
  const x = scaleLinear([0, TIMES.end], [GUTTER, width - 4]);
  const death = isKilled ? TIMES.kill : TIMES.end;
  const isDead = isKilled && now >= TIMES.kill;
  const [healthy, dead] = props.isNarrow
    ? ['healthy worker', 'dead']
    : ['healthy worker, with a burst', 'dead, in a quiet period'];
  const elapsed =
    (from: number, to: number) =>
    (time: number): Rect => ({
      ...WORKER,
      x: x(from),
      width: Math.max(x(Math.min(time, to)) - x(from), 0),
    });
  return (
    <>
      <Worker name="" mood={isDead ? 'crashed' : 'awake'} x={26} y={0} width={44} height={36} inline />
      <Lane {...elapsed(0, TIMES.end)(TIMES.end)} />
      <Timed className="solid" tone="success" at={elapsed(0, death)} />
      <Timed className="solid" tone="lost" at={elapsed(death, TIMES.end)} />
      <Label x={x(0)} y={0} tone="success" strong>
        {healthy}
      </Label>
      {isDead && (
        <Label x={x(TIMES.kill)} y={0} tone="lost" strong>
          {dead}
        </Label>
      )}
      {METRICS.map((metric) => (
        <AlertChart
          key={metric}
          {...{ metric, state, x }}
          top={TOPS[metric]}
          onChange={(value) => act(metric, value)}
        />
      ))}
      <Axis scale={x} y={AXIS} ticks={range(0, TIMES.end, 60)} format={(second) => `${second / 60} min`} />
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
