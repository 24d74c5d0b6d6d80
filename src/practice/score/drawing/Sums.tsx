import type { ReactNode } from 'react';
import type { Sum } from '../levels/outcome.ts';
import { formatNumber, splitAtDifference } from '../numbers.ts';

/** The arithmetic of one or two jobs. Digits that they share are quiet, and digits that rounding lost are marked. */
export function Sums({ sums, top }: { readonly sums: readonly Sum[]; readonly top: number }): ReactNode {
  return (
    <div className="score-sums" style={{ top }}>
      {sums.map(({ name, expression, score, exact }, index) => {
        const stored = formatNumber(score);
        const result = formatNumber(exact ?? score);
        const isRounded = result !== stored;
        const other = sums[1 - index];
        const [shared, rest] = splitAtDifference(
          result,
          isRounded ? stored : other ? formatNumber(other.exact ?? other.score) : '',
        );
        return (
          // oxlint-disable-next-line react/no-array-index-key -- two jobs can have the same name
          <p key={index}>
            <span>
              <b>{name}:</b> {expression === stored.replaceAll('\u00a0', '') ? 'score' : expression}
            </span>{' '}
            <span>
              = {shared}
              {isRounded ? <mark>{rest}</mark> : <b>{rest}</b>}
              {isRounded && (
                <b data-tone="lost">
                  {' '}
                  is rounded<span className="visually-hidden"> to {stored}</span>
                </b>
              )}
            </span>
          </p>
        );
      })}
    </div>
  );
}
