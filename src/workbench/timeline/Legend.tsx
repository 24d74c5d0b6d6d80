import { memo, type ReactNode } from 'react';
import type { Run } from '#engine/runtime/index.ts';
import { phasesOf, reachedDueTime } from './due.ts';
import { LOOKS, type Look } from './format.ts';
import { visibleHolds } from './holds.ts';
import { recordEnd } from './layout.ts';
import { Outcome } from './marks.tsx';

/** Names the marks that a run uses. The table gives screen readers the same facts. */
export const Legend = memo(function Legend({ run, hasCharts }: { run: Run; hasCharts: boolean }): ReactNode {
  const { record } = run.result;
  const end = recordEnd(run.result);
  const spans = record.jobs.flatMap((job) => job.spans);
  const used = new Set<Look>(spans.flatMap((span) => phasesOf(span, end).map(({ look }) => look)));
  for (const { kind } of visibleHolds(record)) used.add(kind);
  return (
    <div className="run-legend" aria-hidden="true">
      {(Object.keys(LOOKS) as Look[])
        .filter((look) => used.has(look))
        .map((look) => (
          <span key={look}>
            {look === 'completed' ? (
              <Outcome look={look} />
            ) : (
              <span className="run-bar" data-look={look} data-tone={LOOKS[look].tone} />
            )}
            {LOOKS[look].label}
          </span>
        ))}
      {spans.some((span) => reachedDueTime(span, end) !== undefined) && (
        <span>
          <span className="run-due" data-tone="due" />
          due time
        </span>
      )}
      {record.jobs.some(({ parent }) => parent) && (
        <span>
          <svg className="run-links">
            <path d="M8 16V1m-3 5l3-5l3 5" />
          </svg>
          child to parent
        </span>
      )}
      {hasCharts && (
        <span>
          <svg className="run-links">
            <path className="run-peaks" d="M2 8h0m4 0h0m4 0h0m4 0h0" />
          </svg>
          brief peak
        </span>
      )}
    </div>
  );
});
