import { Sprite, type Move } from '#ui/drawing/cast/index.ts';
import type { Point } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import './banknote.css';

/** What one charge costs the customer, in dollars. */
export const PRICE = 40;

interface BanknoteProps extends Point {
  /** A `void` charge was asked for but not taken. */
  readonly kind: 'first' | 'repeat' | 'void';
  readonly move: Move;
}

/** One charge to a customer, centred on a point. It is hidden from screen readers. */
export function Banknote({ kind, ...sprite }: BanknoteProps): ReactNode {
  return (
    <Sprite {...sprite}>
      <b className={`banknote is-${kind}`} aria-hidden="true">
        −${PRICE}
      </b>
    </Sprite>
  );
}
