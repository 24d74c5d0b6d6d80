/** The cast, standing still in a vignette. Each takes the point between its feet, which defaults to the floor. */
import type { ReactNode } from 'react';
import { CUSTOMER_SIZE, CustomerBody } from '../cast/Customer.tsx';
import { JOB_SIZE } from '../cast/job-shapes.ts';
import { JobBody } from '../cast/JobBody.tsx';
import { MachineBody } from '../cast/Machine.tsx';
import { PlayerBody } from '../cast/Player.tsx';
import { SERVICE_SIZE, ServiceBody } from '../cast/Service.tsx';
import { WORKER_SIZE, WorkerBody } from '../cast/Worker.tsx';
import type { Rect } from '../types.ts';
import { FLOOR } from './Vignette.tsx';

interface Position {
  readonly x: number;
  readonly y?: number;
  readonly scale?: number;
}

/** Makes a component that draws a character's artwork at a position. */
function positioned<Look>(
  Body: (look: Look) => ReactNode,
  size: Pick<Rect, 'width' | 'height'>,
  className?: string,
): (props: Look & Position) => ReactNode {
  return function Positioned(props) {
    const { x, y = FLOOR, scale = 0.85 } = props;
    return (
      <g transform={`translate(${x} ${y}) scale(${scale})`}>
        <svg className={className} x={-size.width / 2} y={-size.height} {...size}>
          <Body {...props} />
        </svg>
      </g>
    );
  };
}

export const Job = positioned(JobBody, JOB_SIZE);
export const Player = positioned(PlayerBody, JOB_SIZE);
export const Customer = positioned(CustomerBody, CUSTOMER_SIZE);
export const Worker = positioned(WorkerBody, WORKER_SIZE, 'cast-worker');
export const Machine = positioned(MachineBody, WORKER_SIZE, 'cast-worker');
export const Service = positioned(ServiceBody, SERVICE_SIZE, 'cast-service');
