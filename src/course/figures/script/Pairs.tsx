import type { ReactNode } from 'react';

interface PairsProps {
  /** The key, if the pairs are a hash’s fields. */
  readonly of?: string;
  readonly pairs: readonly (readonly [string, string])[];
}

/** Names and values. A name can repeat, because locals can be shadowed. */
export function Pairs({ of, pairs }: PairsProps): ReactNode {
  return (
    <dl data-hash={of}>
      {pairs.map(([name, value], index) => (
        // oxlint-disable-next-line react/no-array-index-key
        <div key={`${name} ${index}`}>
          <dt>{name}</dt>
          <dd>{value}</dd>
        </div>
      ))}
    </dl>
  );
}
