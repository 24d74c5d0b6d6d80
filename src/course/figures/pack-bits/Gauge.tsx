import { Arrow, Item, Label, Path, type Point } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import './pack-bits.css';
import { SMALL_MULTIPLIER } from './scenario.ts';

const HEIGHT = 36;
const PRIORITY_WIDTH = 38;
const COMPACT = new Intl.NumberFormat('en-US', { notation: 'compact' });

/** `2.1M` for 2,097,151. Up to four digits are left as they are. */
export function abbreviate(value: number): string {
  return value < 10_000 ? String(value) : COMPACT.format(value);
}

interface GaugeProps extends Point {
  readonly width: number;
  readonly score: number;
  readonly multiplier: number;
  /** How much the arrival number has added to the priority. */
  readonly carry: number;
}

/** A score's priority, beside a gauge of how much of its room the arrival number takes. It needs 20 px above. */
export function Gauge({ x, y, width, score, multiplier, carry }: GaugeProps): ReactNode {
  const priority = Math.floor(score / multiplier);
  const arrival = score % multiplier;
  const isSmall = multiplier === SMALL_MULTIPLIER;
  const gauge = { x: x + PRIORITY_WIDTH + 6, y, width: width - PRIORITY_WIDTH - 6, height: HEIGHT };
  const [from, to] = [x + width - 6, x + PRIORITY_WIDTH / 2];
  return (
    <>
      <Item
        className={priority < 100 ? 'packed-field' : 'packed-field is-small'}
        {...gauge}
        x={x}
        width={PRIORITY_WIDTH}
        tone={carry > 0 ? 'lost' : 'priority'}
      >
        <b>{abbreviate(priority)}</b>
      </Item>
      <Item className="packed-field is-gauge" {...gauge} tone="arrival">
        {/* The key restarts the fill after a carry, so that it doesn't appear to drain. */}
        <span key={carry} style={{ width: `${(100 * arrival) / (multiplier - 1)}%` }} />
        <b>{isSmall ? String(arrival).padStart(3, '0') : abbreviate(arrival)}</b>
      </Item>
      {carry > 0 ? (
        <>
          <Path d={`M${from},${y - 2}v-4q0,-8 -8,-8H${to + 8}q-8,0 -8,8`} tone="lost" weight={2.5} />
          <Arrow from={{ x: to, y: y - 6 }} to={{ x: to, y: y - 1 }} tone="lost" weight={2.5} />
          <Label x={(from + to) / 2} y={y - 22} anchor="middle" tone="lost" strong backdrop>
            carry {abbreviate(carry)}
          </Label>
        </>
      ) : (
        <Label x={x + width} y={y - 20} anchor="end" tone="arrival">
          full at {isSmall ? multiplier - 1 : '4.3 billion'}
        </Label>
      )}
    </>
  );
}
