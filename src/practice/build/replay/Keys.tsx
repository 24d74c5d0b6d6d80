import type { ReactNode } from 'react';
import { formatDuration } from '#lib/time.ts';
import { KeyCards, type ListedCard } from '#ui/keys/KeyCards.tsx';
import type { Row } from '#engine/checker/index.ts';

function toCard({ name, detail, score, job }: Row['keys'][number]['members'][number]): ListedCard {
  return { member: name, name, detail, score, isMarked: job !== undefined };
}

/** The reader's keys after a row. The jobs that the failure is about are marked. */
export function Keys({ row: { at, keys, keyCount } }: { readonly row: Row }): ReactNode {
  return (
    <div className="replay-keys" role="group" aria-label="Your keys" translate="no">
      <p>
        <b>Your keys at {formatDuration(at)}</b> {keyCount === 0 && 'Redis is empty.'}
        {keyCount > keys.length && `${keys.length} of ${keyCount}`}
      </p>
      {keys.map(({ name, type, size, members }) => (
        <div key={name}>
          <span>
            <code>{name}</code> <small>{members.length < size ? `${type}, ${members.length} of ${size}` : type}</small>
          </span>
          <KeyCards name={name} cards={members.map(toCard)} />
        </div>
      ))}
    </div>
  );
}
