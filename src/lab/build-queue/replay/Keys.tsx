import type { ReactNode } from 'react';
import { formatDuration } from '#lib/time.ts';
import type { Row } from '../../checker/trace/trace.ts';

/** The reader's keys after a row. The jobs that the failure is about are filled in. */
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
          <ol data-key={name}>
            {members.map((member, index) => (
              // oxlint-disable-next-line react/no-array-index-key -- a list may hold the same member twice
              <li key={index} data-member={member.name} data-score={member.score} data-job={member.job}>
                <b>{member.name}</b> {member.detail}
              </li>
            ))}
          </ol>
        </div>
      ))}
    </div>
  );
}
