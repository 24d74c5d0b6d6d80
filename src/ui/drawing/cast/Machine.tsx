import type { ReactNode } from 'react';
import { Standing, type Stance } from './Standing.tsx';
import { FACES, type Mood } from './Worker.tsx';

/** Each kind's outline, the details on it, and how far its screen is above a worker's. */
const KINDS = {
  redis: { body: 'M-30-61a30 9 0 0 1 60 0v52a30 9 0 0 1-60 0z', details: 'M-30-61a30 8 0 0 0 60 0', rise: -7 },
  producer: {
    body: 'M-22-63h44q7 0 7 7v43h-58v-43q0-7 7-7M-36-10h72q0 10-8 10h-56q-8 0-8-10',
    details: 'M-7-7h14',
    rise: 2,
  },
} as const;

interface MachineProps extends Stance {
  /** Redis is a database drum, and the application that adds jobs is a laptop. */
  readonly kind: keyof typeof KINDS;
  readonly mood: Mood;
}

/** A machine other than the worker, with the same size and moods. */
export function Machine({ kind, mood, ...stance }: MachineProps): ReactNode {
  return (
    <Standing {...stance} className="cast-worker">
      <MachineBody kind={kind} mood={mood} />
    </Standing>
  );
}

/** The artwork alone, filling the parent. */
export function MachineBody({ kind, mood }: Omit<MachineProps, keyof Stance>): ReactNode {
  const { body, details, rise } = KINDS[kind];
  return (
    <svg className="cast-art" viewBox="-36 -70 72 70">
      <path className="cast-machine" d={body} />
      <path className="machine-details" d={details} />
      <g data-mood={mood} transform={`translate(0 ${-rise})`}>
        <rect className="worker-screen" x={-22} y={-55} width={44} height={38} rx={7} />
        <path d={FACES[mood]} />
      </g>
    </svg>
  );
}
