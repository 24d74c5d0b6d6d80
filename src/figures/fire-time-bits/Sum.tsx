import { fireTime, SCORES_PER_MS } from '#emq/scores.ts';
import { Item, Label, Score, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { BitStrip } from './BitStrip.tsx';
import { MINE } from './scenario.ts';
import './sum.css';

const HEIGHT = 142;
/** A slot has up to four digits. */
const SLOT_DIGITS = 4;

interface SumProps {
  readonly score: number;
  /** The digits that differ from this score are emphasised. */
  readonly base: number;
  readonly flipped: number | undefined;
}

/** The two parts of a score, the result and its bits, along the bottom of the drawing. */
export function Sum({ score, base, flipped }: SumProps): ReactNode {
  const { width, height, isNarrow } = useStage();
  const y = height - HEIGHT;
  const slotWidth = width * 0.22;
  const timeWidth = width - slotWidth - (isNarrow ? 76 : 110);
  const [digits, baseDigits] = [String(BigInt(score)), String(BigInt(base))];
  const changed = digits.split('').findIndex((digit, index) => digit !== baseDigits[index]);
  const split = Math.max(Math.min(changed < 0 ? Infinity : changed, digits.length - SLOT_DIGITS), 0);
  return (
    <>
      <Label x={timeWidth / 2} y={y} anchor="middle" tone="due">
        {MINE}’s due time in ms
      </Label>
      <Label x={width - slotWidth / 2} y={y} anchor="middle" tone="arrival">
        its slot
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
        fields={[{ name: 'slot', value: score % SCORES_PER_MS, tone: 'arrival' }]}
      />
      <Item className="fire-time-score" x={0} y={y + 58} width={width} height={32} instant>
        = score {digits.slice(0, split)}
        <b>{digits.slice(split)}</b>
      </Item>
      <BitStrip score={score} flipped={flipped} y={y + 101} />
    </>
  );
}
