import type { ReactNode } from 'react';
import './two-sets.css';

/** In priority order. `due` is in minutes after 9:00. */
const JOBS = [
  { name: 'reset', priority: 1, due: 5 },
  { name: 'backup', priority: 5, due: 0 },
];

function Case({ minute, reason }: { readonly minute: number; readonly reason: string }): ReactNode {
  const sets = { delayed: JOBS.filter(({ due }) => due > minute), ready: JOBS.filter(({ due }) => due <= minute) };
  return (
    <div className="two-sets-case" aria-hidden="true">
      <div>
        If a worker first asks at <strong>9:0{minute}</strong>
      </div>
      {Object.entries(sets).map(([key, jobs]) => (
        <div key={key} className="two-sets-key" data-set={key}>
          <b>{key}</b> set <small>by {key === 'ready' ? 'priority' : 'due time'}</small>
          {jobs.length === 0 && <i>empty</i>}
          {jobs.map(({ name, priority, due }) => (
            <span key={name}>
              <b>{name}</b> {key === 'ready' ? `priority ${priority}` : `due 9:0${due}`}
            </span>
          ))}
        </div>
      ))}
      <div>
        it gets <code>{sets.ready[0]!.name}</code>, <small>{reason}</small>
      </div>
    </div>
  );
}

/** Draws what a worker finds at either of two times. It doesn't use the cast, whose chunk loads the whole drawing kit. */
export function TwoSets(): ReactNode {
  return (
    <div
      className="two-sets"
      data-scenery="line"
      role="img"
      aria-label="The delayed set is sorted by due time, and the ready set by priority. A worker that first asks at 9:02 gets the backup job, because the reset job is delayed until 9:05. If a worker first asks at 9:06 instead, both jobs are ready, and the reset job comes first. A hash holds their priorities: 1 for reset and 5 for backup."
    >
      <Case minute={2} reason="the only job that is due" />
      <strong aria-hidden="true">or</strong>
      <Case minute={6} reason="the more urgent of two due jobs" />
      <div className="two-sets-key" aria-hidden="true">
        <b>priorities</b> hash: <code>reset</code>&nbsp;1, <code>backup</code>&nbsp;5
      </div>
    </div>
  );
}
