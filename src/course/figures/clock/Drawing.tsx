import type { DrawingProps } from '#ui/figure/index.ts';
import type { ReactNode } from 'react';
import './clock.css';
import type { ClockState } from './delayed-set.ts';
import { Histogram } from './Histogram.tsx';
import { layOut } from './layout.ts';
import { Rows } from './Rows.tsx';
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
      <Sleeps state={frame.state} layout={layout} />
      {frame.state.size === 'few' ? (
        <Rows frame={frame} layout={layout} onMove={(job, second) => act('move', job, second)} />
      ) : (
        <Histogram frame={frame} layout={layout} />
      )}
      <WorkerPanel state={frame.state} layout={layout} />
    </>
  );
}
