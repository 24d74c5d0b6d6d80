import { fireTime, SCORES_PER_MS } from '#engine/queue/index.ts';
import type { ScoredMember } from '#engine/redis/index.ts';
import { Digits, Label, Result, Score, useStage, type Tone } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { MINE, type FireTimeState } from './scenario.ts';

interface SumProps {
  readonly state: FireTimeState;
  /** The job to compare the score with. */
  readonly other: ScoredMember | undefined;
  readonly y: number;
}

/** Marks the digits that differ from another score, in the colour of the part that decides the order. */
export function compare(score: number, other: number): { versus: bigint; tone: Tone } {
  return { versus: BigInt(other), tone: fireTime(score) === fireTime(other) ? 'arrival' : 'due' };
}

function describeGap(score: number, { member, score: other }: ScoredMember): ReactNode {
  const gap = Math.abs(score - other);
  return (
    <>
      , {gap === 0 ? 'tied with' : `${gap} ${score > other ? 'above' : 'below'}`} <code>{member}</code>
    </>
  );
}

/** The two parts of a score, and the result as Redis stores it. */
export function Sum({ state: { timestamp, delay, score, wantedSlot }, other, y }: SumProps): ReactNode {
  const { width } = useStage();
  const due = timestamp + delay;
  // Only a millisecond's last score can be rounded up into the next millisecond.
  const slot = fireTime(score) > due ? SCORES_PER_MS - 1 : (wantedSlot ?? score % SCORES_PER_MS);
  const exact = BigInt(due) * BigInt(SCORES_PER_MS) + BigInt(slot);
  const isRounded = exact !== BigInt(score);
  const span = Math.min(width, 400);
  const left = (width - span) / 2;
  const time = { x: left, y: y + 20, width: span * 0.55, height: 34 };
  const tieBreaker = { ...time, x: left + span * 0.8, width: span * 0.2 };
  const dueDigits = <Digits value={due} versus={other && fireTime(other.score)} tone="ink" />;
  return (
    <>
      <Label x={left} y={y} tone="due">
        due time in ms
      </Label>
      <Score {...time} fields={[{ name: 'due time', value: dueDigits, tone: 'due' }]} />
      <Label x={left + span * 0.675} y={y + 28} anchor="middle" tone="ink" strong>
        × {SCORES_PER_MS} +
      </Label>
      <Label x={left + span} y={y} anchor="end" tone="arrival">
        tie-breaker
      </Label>
      <Score {...tieBreaker} fields={[{ name: 'tie-breaker', value: slot, tone: 'arrival' }]} />
      <Result x={width / 2} y={y + 66} anchor="middle">
        ={' '}
        <Digits
          value={BigInt(score)}
          {...(isRounded ? { versus: exact, tone: 'lost' } : other && compare(score, other.score))}
        />
      </Result>
      <Label x={width / 2} y={y + 100} anchor="middle" tone={isRounded ? 'lost' : 'muted'} strong={isRounded}>
        {isRounded ? (
          `rounded from …${String(exact).slice(-3)}`
        ) : (
          <>
            <code>{MINE}</code>’s score
          </>
        )}
        {other && describeGap(score, other)}
      </Label>
    </>
  );
}
