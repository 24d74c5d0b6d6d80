import { Arrow, Item, Label, Path, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import './pack-bits.css';

const HEIGHT = 42;
const PRIORITY_WIDTH = 40;
const WHEELS_X = 106;
/** The digits of the largest arrival number, 2³² − 1. */
const MAX_WHEELS = 10;
/** Room for the longest score on a wide stage. */
const SCORE_WIDTH = 160;
const COMPACT = new Intl.NumberFormat('en-US', { notation: 'compact' });

/** `2.1M` for 2,097,151. */
export function abbreviate(value: number): string {
  return COMPACT.format(value);
}

interface OdometerProps {
  /** The top of the wheels. A carry is drawn in the 20 px above. */
  readonly y: number;
  readonly score: number;
  readonly multiplier: number;
  /** The multiplier as it is written. */
  readonly name: string;
  /** How much the arrival number has added to the priority. */
  readonly carry: number;
}

/** A score split into its two fields, with one wheel for each digit that the arrival number has room for. */
export function Odometer({ y, score, multiplier, name, carry }: OdometerProps): ReactNode {
  const { width, isNarrow } = useStage();
  const priority = Math.floor(score / multiplier);
  const arrival = String(score % multiplier);
  const wheels = String(multiplier - 1).length;
  const digits = arrival.padStart(wheels, '0').split('');
  const pitch = Math.min((width + 2 - WHEELS_X - (isNarrow ? 0 : SCORE_WIDTH)) / MAX_WHEELS, 36);
  const [from, to] = [WHEELS_X + pitch / 2, PRIORITY_WIDTH / 2];
  return (
    <>
      <Item
        className={priority < 100 ? 'wheel' : 'wheel is-long'}
        x={0}
        y={y}
        width={PRIORITY_WIDTH}
        height={HEIGHT}
        tone={carry > 0 ? 'lost' : 'priority'}
        instant
      >
        {abbreviate(priority)}
      </Item>
      <Label x={(PRIORITY_WIDTH + WHEELS_X) / 2} y={y + 12} anchor="middle" tone="ink">
        × {name} +
      </Label>
      {digits.map((digit, index) => (
        <Item
          // oxlint-disable-next-line react/no-array-index-key -- a wheel is identified by its position
          key={index}
          className="wheel"
          x={WHEELS_X + index * pitch}
          y={y}
          width={pitch - 2}
          height={HEIGHT}
          tone={index < wheels - arrival.length && carry === 0 ? 'muted' : 'arrival'}
          instant
        >
          {digit}
        </Item>
      ))}
      {(!isNarrow || wheels < MAX_WHEELS) && (
        <Label x={WHEELS_X + wheels * pitch + 8} y={y + 12} tone="ink" strong>
          = {score}
        </Label>
      )}
      {carry > 0 ? (
        <>
          <Path d={`M${from},${y - 2}v-6q0,-8 -8,-8H${to + 8}q-8,0 -8,8`} tone="lost" weight={2} />
          <Arrow from={{ x: to, y: y - 8 }} to={{ x: to, y: y - 1 }} tone="lost" weight={2} />
          <Label x={from + 10} y={y - 20} tone="lost">
            overflows: carry {abbreviate(carry)}
          </Label>
        </>
      ) : (
        <>
          <Label x={0} y={y - 19} tone="priority">
            priority
          </Label>
          <Label x={WHEELS_X} y={y - 19} tone="arrival">
            arrival, up to {wheels < MAX_WHEELS ? multiplier - 1 : '4.3 billion'}
          </Label>
        </>
      )}
    </>
  );
}
