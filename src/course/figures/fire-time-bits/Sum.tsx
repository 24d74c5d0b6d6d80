import { fireTime, SCORES_PER_MS } from '#engine/queue/index.ts';
import { Item, Label, Score, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { BitStrip } from './BitStrip.tsx';
import { MINE, type FireTimeState } from './scenario.ts';
import './sum.css';

const HEIGHT = 142;

interface SumProps {
  readonly state: FireTimeState;
  /** The score as its card shows it, counted from the first score of `baseTime`. */
  readonly offset: string;
  readonly baseTime: string;
}

/** The two parts of a score and the result, along the bottom of the drawing. */
export function Sum({ state: { score, wantedSlot, flipped }, offset, baseTime }: SumProps): ReactNode {
  const { width, height, isNarrow } = useStage();
  const y = height - HEIGHT;
  const slotWidth = width * 0.22;
  const timeWidth = width - slotWidth - (isNarrow ? 76 : 110);
  const slot = score % SCORES_PER_MS;
  // The bits only matter once one is flipped, or the slot or the double is full.
  const hasBits = flipped !== undefined || slot === SCORES_PER_MS - 1 || !Number.isSafeInteger(score + SCORES_PER_MS);
  return (
    <>
      <Label x={timeWidth / 2} y={y} anchor="middle" tone="due">
        {MINE}’s due time in ms
      </Label>
      <Label x={isNarrow ? width : width - slotWidth / 2} y={y} anchor={isNarrow ? 'end' : 'middle'} tone="arrival">
        {wantedSlot === undefined ? 'tie-breaker' : 'next tie-breaker'}
      </Label>
      <Score
        x={0}
        y={y + 20}
        width={timeWidth}
        height={32}
        fields={[{ name: 'due time', value: fireTime(score), tone: 'due' }]}
      />
      <Label x={(timeWidth + width - slotWidth) / 2} y={y + 27} anchor="middle" tone="ink" strong>
        × {SCORES_PER_MS} +
      </Label>
      <Score
        x={width - slotWidth}
        y={y + 20}
        width={slotWidth}
        height={32}
        fields={[{ name: 'tie-breaker', value: wantedSlot ?? slot, tone: 'arrival' }]}
      />
      {wantedSlot === undefined ? (
        <Item className="fire-time-score" x={0} y={y + 58} width={width} height={32} instant>
          = score {String(BigInt(score))}
        </Item>
      ) : (
        <Label x={width / 2} y={y + 56} anchor="middle" tone="ink">
          = score <s>{String(BigInt(score) + BigInt(wantedSlot - slot))}</s>
          <br />
          <b>rounded to {String(BigInt(score))}</b>
        </Label>
      )}
      {hasBits ? (
        <BitStrip score={score} flipped={flipped} y={y + 101} />
      ) : (
        <Label x={width / 2} y={y + 94} anchor="middle">
          which is <b>{offset}</b>, counting from
          <br />
          the first score of {baseTime}
        </Label>
      )}
    </>
  );
}
