import type { ReactNode } from 'react';
import type { Meter } from '../levels/outcome.ts';

/** Each kind of job's longest wait, as a bar with its limit halfway along. */
export function Meters({ meters }: { readonly meters: readonly Meter[] }): ReactNode {
  return (
    <div className="score-meters">
      <p>Longest wait in the whole run</p>
      {meters.map(({ kind, wait, limit }) => (
        <p key={kind} data-tone={wait > limit ? 'lost' : 'success'}>
          <b>{`${kind} ${wait} s`}</b> <span data-tone="muted">{`limit ${limit}`}</span>
          <i style={{ backgroundSize: `${Math.min((50 * wait) / limit, 100)}%` }} />
        </p>
      ))}
    </div>
  );
}
