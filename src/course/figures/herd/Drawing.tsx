import { MAIL } from '#engine/queue/index.ts';
import { Axis, Handle, KeyList, Label, Path, TimedPath } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { Crowd, CROWD_HEIGHT } from './Crowd.tsx';
import { CHART_HEIGHT, LoadChart } from './LoadChart.tsx';
import type { HerdActions, HerdState } from './scenario.ts';
import { JOBS_PER_DOT, lastWave } from './service.ts';

export const HEIGHT = 380;
const PLAIN = 22;
const AXIS = HEIGHT - 26;
const JITTERED = AXIS - CHART_HEIGHT - CROWD_HEIGHT;
const PILL = 68;

export function Drawing({ frame, act, width }: DrawingProps<HerdState, HerdActions>): ReactNode {
  const { delay, compared, plain, jittered, now } = frame.state;
  const x = scaleLinear([0, lastWave(delay)], [10, width - 14]);
  const [railStart, railEnd] = [88, Math.min(width, 340)];
  const railY = JITTERED - 18;
  return (
    <>
      <Label x={0} y={0} tone="ink" strong>
        Without jitter
      </Label>
      <Label x={width} y={0} anchor="end">
        1 dot is {JOBS_PER_DOT} jobs
      </Label>
      <Crowd traffic={plain} jitter={0} now={now} y={PLAIN} />
      <LoadChart traffic={plain} now={now} x={x} y={PLAIN + CROWD_HEIGHT} hasLegend />

      <Label x={0} y={railY - 9} tone="ink" strong>
        With jitter
      </Label>
      <Path d={`M${railStart},${railY}H${railEnd - 4}`} weight={3} instant />
      <Handle
        label="Jitter"
        text={String(compared / 100)}
        min={0}
        max={100}
        step={5}
        value={compared}
        scale={scaleLinear([0, 100], [railStart + PILL / 2 - 2, railEnd - PILL / 2])}
        y={railY - 15}
        width={PILL}
        onChange={(percent) => act('jitter', percent)}
      >
        {(compared / 100).toFixed(2)}
      </Handle>
      <Crowd traffic={jittered} jitter={compared / 100} now={now} y={JITTERED} />
      <LoadChart traffic={jittered} now={now} x={x} y={JITTERED + CROWD_HEIGHT} />
      <Axis scale={x} y={AXIS} ticks={x.ticks(7)} format={(ms) => `${ms / 1000} s`} />
      <TimedPath d={(time) => `M${x(Math.max(time, 0)) - 4},${AXIS + 6}l4,-5l4,5z`} tone="ink" fill="solid" />
      <KeyList
        name={MAIL.delayed}
        label="The first job to retry"
        members={frame.keys.sortedSet(MAIL.delayed).slice(0, 1)}
        marks={() => ({ head: true })}
      />
    </>
  );
}
