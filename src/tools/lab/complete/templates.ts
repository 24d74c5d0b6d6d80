import type { AnyNode } from 'acorn';
import { resolve } from '#workbench/analysis/ast/resolve.ts';
import type { Source } from '#workbench/analysis/ast/source.ts';
import { isFunction } from '#workbench/analysis/ast/tree.ts';
import { toLiteral, waitFor } from './edits.ts';
import { sampleValue } from './sample.ts';
import { inferShape, type Shape } from './shape.ts';

/** How long added functions and handlers take, so that their jobs are visible on the timeline. */
export const WORK_MS = 200;

/** The arguments are code. `connections.ts` adds the connection afterwards. */
export function workerCode(name: string, options: string, wait: string): string {
  return `new Worker(${name}, async (job) => {
  console.log('processing', job.name, job.data);
  ${wait}
  return 'done';
}${options});`;
}

/** What a worker's handler expects of its job. */
export function jobShapeOf(handler: AnyNode | undefined): Shape {
  const fn = handler && resolve(handler);
  return inferShape([], isFunction(fn) ? fn.params.slice(0, 1) : []);
}

/** The name and data arguments of `add`, once for each name that the code tests for. */
export function sampleJobs(job: Shape, source: Source): string[] {
  const names = [...(job.properties.get('name')?.comparisons ?? [])].slice(0, 10);
  const shape = job.properties.get('data');
  const data = shape ? sampleValue('data', shape, waitFor(source, WORK_MS)) : '{}';
  return (names.length > 0 ? names : ['example']).map((name) => `${toLiteral(String(name))}, ${data}`);
}
