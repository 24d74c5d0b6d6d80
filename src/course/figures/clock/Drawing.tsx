import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import './clock.css';
import type { ClockState } from './delayed-set.ts';
import { Lateness, NextJob } from './Gaps.tsx';
import { Cards, Histogram } from './Jobs.tsx';
import { layOut } from './layout.ts';
import type { ClockActions } from './scenario.ts';
import { Sleeps } from './Sleeps.tsx';
import { Timeline } from './Timeline.tsx';
import { WorkerPanel } from './WorkerPanel.tsx';

export function Drawing(props: DrawingProps<ClockState, ClockActions>): ReactNode {
  const { frame, act } = props;
  const layout = layOut(props);
  return (
    <>
      <Timeline state={frame.state} layout={layout} onChange={(second) => act('drag', second)} />
      <Lateness frame={frame} layout={layout} />
      {frame.state.size === 'few' && <NextJob frame={frame} layout={layout} />}
      <Sleeps state={frame.state} layout={layout} />
      {frame.state.size === 'few' ? (
        <Cards frame={frame} layout={layout} onMove={(job, second) => act('move', job, second)} />
      ) : (
        <Histogram frame={frame} layout={layout} />
      )}
      <WorkerPanel state={frame.state} layout={layout} />
    </>
  );
}
