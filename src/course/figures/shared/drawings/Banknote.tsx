import { Item, type Point, type Tone } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import './banknote.css';

/** In px, including the gap to the next note. */
export const BANKNOTE_PITCH = 56;

interface BanknoteProps extends Point {
  readonly tone: Tone;
  /** Crosses out a payment that was asked for but not taken. */
  readonly isVoid?: boolean;
  readonly from: Point;
}

/** One payment by a customer, 34 px tall. */
export function Banknote({ isVoid, ...item }: BanknoteProps): ReactNode {
  return (
    <Item {...item} className="banknote" width={BANKNOTE_PITCH - 4} height={34}>
      {isVoid ? <s>$40</s> : <b>$40</b>}
    </Item>
  );
}
