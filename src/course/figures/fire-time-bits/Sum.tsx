import { fireTime, SCORES_PER_MS } from '#engine/queue/index.ts';
import { Digits } from '#ui/drawing/index.ts';
import type { ReactNode } from 'react';
import { MINE, type FireTimeState } from './scenario.ts';
import './sum.css';

/** The score as a worked sum. If Redis stores a rounded result, the digits that changed are marked. */
export function Sum({ timestamp, delay, score, wantedSlot }: FireTimeState): ReactNode {
  const due = timestamp + delay;
  // Only a millisecond's last score can be rounded up into the next millisecond.
  const slot = fireTime(score) > due ? SCORES_PER_MS - 1 : (wantedSlot ?? score % SCORES_PER_MS);
  const exact = BigInt(due) * BigInt(SCORES_PER_MS) + BigInt(slot);
  const isRounded = exact !== BigInt(score);
  return (
    <>
      <p data-tone="due">
        due time, ms{' '}
        <span>
          <Digits value={due} /> <span data-tone="ink">× {SCORES_PER_MS}</span>
        </span>
      </p>
      <p data-tone="arrival">
        tie-breaker <b>+ {slot}</b>
      </p>
      <p data-tone={isRounded ? 'lost' : 'ink'}>
        {isRounded ? 'rounded to' : `${MINE}’s score`} <Digits value={BigInt(score)} versus={exact} tone="lost" />
      </p>
    </>
  );
}
