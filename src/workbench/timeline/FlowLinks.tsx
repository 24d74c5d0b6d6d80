import type { ReactNode } from 'react';
import { indentOf, type JobNode } from './flows.ts';
import { isFinished, ROW } from './layout.ts';
import { isInView, type TimeScale } from './marks.tsx';

/** Joins each child's name to its parent's, and draws an arrow to the parent's row at the moment the child finished. */
export function FlowLinks({ x, nodes }: { readonly x: TimeScale; readonly nodes: readonly JobNode[] }): ReactNode {
  const links = nodes.flatMap(({ job, parent, depth }, row) => {
    if (!parent) return [];
    // If the parent is on an earlier page, the lines run off the top.
    const parentRow = nodes.findIndex((node) => node.job === parent);
    const top = (parentRow + 1) * ROW.job - 4;
    const middle = (row + 0.5) * ROW.job;
    const last = job.spans.at(-1)!;
    const branch = `M${indentOf(depth) - 4} ${top}V${middle}h6`;
    const hasArrow = parentRow >= 0 && isFinished(last) && isInView(x, last.from);
    return hasArrow ? `${branch}M${x(last.from)} ${middle}V${top}m-3 5l3-5l3 5` : branch;
  });
  return (
    links.length > 0 && (
      <svg className="run-links" aria-hidden="true">
        <path d={links.join('')} />
      </svg>
    )
  );
}
