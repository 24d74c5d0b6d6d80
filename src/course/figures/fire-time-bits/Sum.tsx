import { fireTime, SCORES_PER_MS } from '#engine/queue/index.ts';
import { timeInFull } from '#lib/words.ts';
import { Digits, Label, Result, useStage } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import type { FireTimeState } from './scenario.ts';

interface SumProps {
  readonly state: FireTimeState;
  /** The millisecond that scores are counted from. */
  readonly origin: number;
  readonly y: number;
}

/** How far a score is from the first score of the millisecond `origin`, with its sign. */
export function formatOffset(score: number, origin: number): string {
  const offset = score - origin * SCORES_PER_MS;
  return `${offset < 0 ? '−' : '+'}${Math.abs(offset)}`;
}

/** The two parts of a score, and the whole score as Redis stores it. */
export function Sum({ state: { timestamp, delay, score, wantedSlot }, origin, y }: SumProps): ReactNode {
  const { width } = useStage();
  const due = timestamp + delay;
  // Only a millisecond's last score can be rounded up into the next millisecond.
  const slot = fireTime(score) > due ? SCORES_PER_MS - 1 : (wantedSlot ?? score % SCORES_PER_MS);
  const exact = BigInt(due) * BigInt(SCORES_PER_MS) + BigInt(slot);
  const isRounded = exact !== BigInt(score);
  return (
    <>
      <Result
        x={width / 2}
        y={y}
        anchor="middle"
        width={width}
        caption={
          <>
            <b data-tone="due">{String(due - origin).replace('-', '−')} ms</b> × {SCORES_PER_MS} +{' '}
            <b data-tone="arrival">tie-breaker {slot}</b>
            {isRounded && <b data-tone="lost">, rounded</b>}
          </>
        }
        tone={isRounded ? 'lost' : 'ink'}
      >
        Score {formatOffset(score, origin)}
      </Result>
      <Label x={width / 2} y={y + 56} anchor="middle">
        counted from {timeInFull(origin).split(' ')[1]}
        <br />
        in full: <Digits value={BigInt(score)} versus={exact} tone="lost" />
      </Label>
    </>
  );
}
