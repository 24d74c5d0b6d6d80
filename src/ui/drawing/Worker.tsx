import type { ReactNode } from 'react';
import type { ActorProps } from './Actor.tsx';
import { Item } from './Item.tsx';

/** All paths are on a 56 × 52 grid. */
const BODY =
  'M15 9h26q5 0 5 5v26q0 5-5 5H15q-5 0-5-5V14q0-5 5-5zM21 4v5M35 4v5M21 45v5M35 45v5M5 20h5M5 34h5M46 20h5M46 34h5';
const FACES = {
  awake: 'M21 19v7M35 19v7M22 34q6 5 12 0',
  asleep: 'M17 25q4 5 8 0M31 25q4 5 8 0M26 37h4M48 1h7l-7 8h7',
  reading: 'M16 24a5 5 0 1 0 10 0a5 5 0 1 0-10 0M30 24a5 5 0 1 0 10 0a5 5 0 1 0-10 0M21 24h.1M35 24h.1M25 37h6',
  busy: 'M18 19h6M32 19h6M21 24v4M35 24v4M23 35q5 3 10 0',
  worried: 'M17 20l7-3M39 20l-7-3M21 24v4M35 24v4M21 37q3.5-4 7 0t7 0',
  crashed: 'M18 19l7 7m0-7l-7 7M31 19l7 7m0-7l-7 7M22 38q6-5 12 0',
} as const;

export type Mood = keyof typeof FACES;

interface WorkerProps extends Omit<ActorProps, 'kind' | 'name'> {
  /** Defaults to `Worker`. */
  readonly name?: string;
  /** Defaults to `awake`. A crashed worker is red unless it has another tone. */
  readonly mood?: Mood | undefined;
  /** Puts the face above the name, which needs 72 × 96 px. */
  readonly isColumn?: boolean;
}

/**
 * The worker character in its box. Its face, name and status take 130 × 56 px in the top left corner, or one line of
 * 36 px if `inline`. Draw the jobs it holds on top of it.
 */
export function Worker({ name = 'Worker', mood = 'awake', status, inline, isColumn, ...item }: WorkerProps): ReactNode {
  const layout = isColumn ? 'is-column' : inline ? 'is-inline' : '';
  return (
    <Item {...item} tone={item.tone ?? (mood === 'crashed' ? 'lost' : undefined)} className={`actor worker ${layout}`}>
      <div>
        <svg viewBox="0 0 56 52" aria-hidden="true">
          <path d={BODY + FACES[mood]} />
        </svg>
        <p>
          <b>{name}</b> {status && <span>{status}</span>}
        </p>
      </div>
    </Item>
  );
}
