import type { ReactNode } from 'react';
import { Item, type ItemProps } from './Item.tsx';
import type { Rect } from './types.ts';

/** Outlines on a 16 px grid. */
const ICONS = {
  worker: 'M4 4h8v8H4zM6.5 1v3M9.5 1v3M6.5 12v3M9.5 12v3M1 6.5h3M1 9.5h3M12 6.5h3M12 9.5h3',
  server: 'M2 2h12v5H2zM2 9h12v5H2zM4.5 4.5h1M4.5 11.5h1',
  service: 'M4.5 13a3.2 3.2 0 0 1-.5-6.4 4.1 4.1 0 0 1 8 0 3.2 3.2 0 0 1-.5 6.4z',
  user: 'M8 8a3 3 0 1 0 0-6 3 3 0 0 0 0 6zM2.5 14.5c0-5.5 11-5.5 11 0',
} as const;

export interface ActorProps extends Rect, Pick<ItemProps, 'tone' | 'instant' | 'from'> {
  readonly kind: keyof typeof ICONS;
  readonly name: string;
  /** What it is doing, such as `asleep` or `down`. */
  readonly status?: ReactNode;
  /** Puts the status beside the name instead of under it. */
  readonly inline?: boolean;
}

/** A box for something that acts. Draw the jobs it holds on top of it. */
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

export function Worker({
  name = 'Worker',
  ...actor
}: Omit<ActorProps, 'kind' | 'name'> & { readonly name?: string }): ReactNode {
  return <Actor kind="worker" name={name} {...actor} />;
}
