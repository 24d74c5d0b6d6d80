import { group } from 'd3-array';
import type { JobRecord } from '#engine/runtime/index.ts';

export interface JobNode {
  readonly job: JobRecord;
  readonly parent: JobRecord | undefined;
  /** The number of its ancestors. */
  readonly depth: number;
}

const keyOf = ({ queue, id }: Pick<JobRecord, 'queue' | 'id'>): string => `${queue}\n${id}`;

/** Jobs in the order they were added, except that children come directly after their parent. */
export function arrangeJobs(jobs: readonly JobRecord[]): JobNode[] {
  const byKey = group(jobs.some(({ parent }) => parent) ? jobs : [], keyOf);
  // An id can be reused, so the parent is the last job that had it before the child was added.
  const children = group(jobs, ({ parent, spans }) =>
    parent ? byKey.get(keyOf(parent))?.findLast((other) => other.spans[0]!.order < spans[0]!.order) : undefined,
  );
  const childrenOf = (parent: JobRecord | undefined, depth: number): JobNode[] =>
    (children.get(parent) ?? []).map((job) => ({ job, parent, depth })).toReversed();

  const arranged: JobNode[] = [];
  const stack = childrenOf(undefined, 0);
  for (let node = stack.pop(); node; node = stack.pop()) {
    arranged.push(node);
    for (const child of childrenOf(node.job, node.depth + 1)) stack.push(child);
  }
  return arranged;
}

/** How far a job's name is indented, in px. */
export function indentOf(depth: number): number {
  return Math.min(depth, 4) * 12;
}
