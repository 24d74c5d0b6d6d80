import type { ReactNode } from 'react';
import { Item, type ItemProps } from './Item.tsx';
import type { Rect } from './types.ts';

/** Outlines on a 16 px grid. */
const ICONS = {
  producer: 'M14.5 1.5 1.5 7l5 2.5 2.5 5zM14.5 1.5l-8 8',
  server: 'M2 2h12v5H2zM2 9h12v5H2zM4.5 4.5h1M4.5 11.5h1',
  service: 'M4.5 13a3.2 3.2 0 0 1-.5-6.4 4.1 4.1 0 0 1 8 0 3.2 3.2 0 0 1-.5 6.4z',
  user: 'M8 8a3 3 0 1 0 0-6 3 3 0 0 0 0 6zM2.5 14.5c0-5.5 11-5.5 11 0',
} as const;

export interface ActorProps extends Rect, Pick<ItemProps, 'tone' | 'instant' | 'from'> {
  /** `server` is Redis, and `service` is an outside API. */
  readonly kind: keyof typeof ICONS;
  readonly name: string;
  /** What it is doing, such as `down`. */
  readonly status?: ReactNode;
  /** Puts the status beside the name instead of under it. */
  readonly inline?: boolean;
}

/** A box for something that acts, other than a `Worker`. Draw the jobs it holds on top of it. */
export function Actor({ kind, name, status, inline, ...item }: ActorProps): ReactNode {
  return (
    <Item {...item} className={inline ? 'actor is-inline' : 'actor'}>
      <b>
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d={ICONS[kind]} />
        </svg>
        {name}
      </b>
      {status && <span>{status}</span>}
    </Item>
  );
}
