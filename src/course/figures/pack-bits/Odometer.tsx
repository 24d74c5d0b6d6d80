import { Arrow, Item, Label, Path, type Point } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import './pack-bits.css';

const HEIGHT = 36;
const WHEEL_WIDTH = 34;
const COMPACT = new Intl.NumberFormat('en-US', { notation: 'compact' });

/** `2.1M` for 2,097,151. */
export function abbreviate(value: number): string {
  return COMPACT.format(value);
}

interface OdometerProps extends Point {
  readonly width: number;
  readonly score: number;
  readonly multiplier: number;
  /** How much the arrival number has added to the priority. */
  readonly carry: number;
}

/** A score's two fields, with a wheel for each digit that the arrival number has room for. It needs 20 px above. */
export function Odometer({ x, y, width, score, multiplier, carry }: OdometerProps): ReactNode {
  const priority = Math.floor(score / multiplier);
  const arrival = String(score % multiplier);
  const wheels = String(multiplier - 1).length;
  const wheelsX = x + WHEEL_WIDTH + 6;
  const pitch = Math.min((x + width - wheelsX) / wheels, WHEEL_WIDTH);
  const [from, to] = [wheelsX + pitch / 2, x + WHEEL_WIDTH / 2];
  const box = { y, height: HEIGHT, instant: true };
  return (
    <>
      <Item
        {...box}
        className={priority < 100 ? 'wheel' : 'wheel is-small'}
        x={x}
        width={WHEEL_WIDTH}
        tone={carry > 0 ? 'lost' : 'priority'}
      >
        {abbreviate(priority)}
      </Item>
      {[...arrival.padStart(wheels, '0')].map((digit, index) => (
        <Item
          // oxlint-disable-next-line react/no-array-index-key -- a wheel is identified by its position
          key={index}
          {...box}
          className={pitch < 15 ? 'wheel is-small' : 'wheel'}
          x={wheelsX + index * pitch}
          width={pitch - 1}
          tone={index < wheels - arrival.length && carry === 0 ? 'muted' : 'arrival'}
        >
          {digit}
        </Item>
      ))}
      {carry > 0 ? (
        <>
          <Path d={`M${from},${y - 2}v-6q0,-8 -8,-8H${to + 8}q-8,0 -8,8`} tone="lost" weight={2} />
          <Arrow from={{ x: to, y: y - 8 }} to={{ x: to, y: y - 1 }} tone="lost" weight={2} />
          <Label x={from + 6} y={y - 20} tone="lost" strong>
            carry {abbreviate(carry)}
          </Label>
        </>
      ) : (
        <Label x={wheelsX} y={y - 20} tone="arrival">
          up to {wheels > 3 ? '4.3 billion' : multiplier - 1}
        </Label>
      )}
    </>
  );
}
