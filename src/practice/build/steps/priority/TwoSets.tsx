import type { ReactNode } from 'react';
import './two-sets.css';

const SETS = [
  { name: 'delayed', order: 'by due time', job: 'reset', score: 'due at 9:05', state: 'waiting' },
  { name: 'ready', order: 'by priority', job: 'backup', score: 'priority 5', state: 'ready' },
] as const;

/** Where the two jobs of the step's example are at 9:02. It doesn't use the cast, whose chunk loads the whole drawing kit. */
export function TwoSets(): ReactNode {
  return (
    <div
      className="two-sets"
      data-scenery="line"
      role="img"
      aria-label="At 9:02, reset is in the delayed set, which is sorted by due time. Backup has moved to the ready set, which is sorted by priority. A hash holds both priorities."
    >
      {SETS.map(({ name, order, job, score, state }) => (
        <div key={name}>
          <b>{name}</b> set
          <br />
          {order}
          <span className="two-sets-job" data-state={state}>
            <b>{job}</b> {score}
          </span>
        </div>
      ))}
      <span>
        when due <b>→</b>
      </span>
      <div>
        <b>priorities</b> hash: <code>reset</code>&nbsp;1, <code>backup</code>&nbsp;5
      </div>
    </div>
  );
}
