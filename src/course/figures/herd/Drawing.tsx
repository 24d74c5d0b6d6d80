import { MAIL } from '#engine/queue/index.ts';
import { Handle, KeyList, Label, Path } from '#ui/drawing/index.ts';
import type { DrawingProps } from '#ui/figure/index.ts';
import { scaleLinear } from 'd3-scale';
import type { ReactNode } from 'react';
import { Crowd, CROWD_HEIGHT } from './Crowd.tsx';
import { BAR_MS, LoadChart } from './LoadChart.tsx';
import type { HerdActions, HerdState } from './scenario.ts';
import { JOBS_PER_DOT } from './service.ts';

export const HEIGHT = 380;
const PLAIN = 22;
const JITTERED = 207;
const PILL = 74;

export function Drawing({ frame, act, width }: DrawingProps<HerdState, HerdActions>): ReactNode {
  const { delay, compared, plain, jittered, now } = frame.state;
  const [railStart, railEnd] = [88, Math.min(width, 340)];
  const railY = JITTERED - 18;
  return (
    <>
      <Label x={0} y={0} tone="ink" strong>
        Without jitter
      </Label>
      <Label x={width} y={0} anchor="end">
        dot: {JOBS_PER_DOT} jobs · bar: {BAR_MS / 1000} s
      </Label>
      <Crowd traffic={plain} jitter={0} now={now} y={PLAIN} />
      <LoadChart delay={delay} traffic={plain} now={now} y={PLAIN + CROWD_HEIGHT} />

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
      <LoadChart hasTimes delay={delay} traffic={jittered} now={now} y={JITTERED + CROWD_HEIGHT} />
      <KeyList
        name={MAIL.delayed}
        label="The first job to retry"
        members={frame.keys.sortedSet(MAIL.delayed).slice(0, 1)}
        marks={() => ({ head: true })}
      />
    </>
  );
}
