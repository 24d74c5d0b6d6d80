/** What the floor says under each job of the set. */
import type { ReactNode } from 'react';
import { useLanded } from '../../cast/index.ts';
import { Label } from '../../Label.tsx';
import { groupDigits } from './format-score.ts';
import type { Measures } from './measures.ts';
import type { ScoredJob, Spot } from './types.ts';

/** The narrowest slot that has room for a sum on one line, in px. */
const SUM_WIDTH = 88;

interface SumProps {
  readonly job: ScoredJob;
  readonly slot: number;
  /** Adds the whole score, if there is room. Long numbers run together, so only one or two jobs get theirs. */
  readonly total: 'head' | 'focus' | undefined;
}

/** A composite score as its two terms. */
export function Sum({ job: { priority, arrival, score }, slot, ...current }: SumProps): ReactNode {
  const total = useLanded(current.total);
  const isWide = slot >= SUM_WIDTH;
  return (
    <>
      <b data-tone="priority">{priority! > 99 ? '…' : priority}</b>
      {isWide ? ' × 2³² ' : '×2³²'}
      {!isWide && <br />}+ <b data-tone="arrival">{arrival}</b>
      {isWide && total && <span className={`score-total is-${total}`}>{groupDigits(score)}</span>}
    </>
  );
}

interface RowProps {
  readonly spots: readonly Spot[];
  readonly measures: Measures;
}

/** A “less than” sign between adjacent sums, except while they are moving. */
export function Signs({ spots, measures: { slot, rows } }: RowProps): ReactNode {
  const queue = spots.filter(({ zone }) => zone === 'set');
  const order = queue.map(({ member, x }) => [member, x]).join();
  if (useLanded(order) !== order) return null;
  return queue.map(
    ({ x, isHidden, plinth }, rank) =>
      slot >= SUM_WIDTH &&
      rank > 0 &&
      !isHidden &&
      !queue[rank - 1]!.isHidden &&
      queue[rank - 1]!.plinth!.job.score < plinth!.job.score && (
        <Label key={x} x={x - slot / 2} y={rows.scores - 1} anchor="middle" strong>
          &lt;
        </Label>
      ),
  );
}
