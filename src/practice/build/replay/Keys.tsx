import type { ReactNode } from 'react';
import { formatDuration } from '#lib/time.ts';
import { KeyCards, type ListedCard } from '#ui/keys/KeyCards.tsx';
import type { Row } from '#engine/checker/index.ts';
import './keys.css';

interface KeysProps {
  readonly title?: string;
  readonly row: Pick<Row, 'at' | 'keys' | 'keyCount'>;
}

function toCard({ name, detail, score, job }: Row['keys'][number]['members'][number]): ListedCard {
  return { member: name, name, detail, score, isMarked: job !== undefined };
}

/** Lists a queue's keys at one moment of a run. The jobs that a failure is about are marked. */
export function Keys({ title = 'Your keys', row: { at, keys, keyCount } }: KeysProps): ReactNode {
  return (
    <div className="replay-keys" role="group" aria-label={title} translate="no">
      <p>
        <b>
          {title} at {formatDuration(at)}
        </b>{' '}
        {keyCount === 0 && 'Redis is empty.'}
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
