import type { ProgramFile } from '#engine/runtime/index.ts';
import { toNodeFile } from '#workbench/program/node-file.ts';
import worker from './worker.js?raw';

/** The reader's queue as a file for Node, with a demo at its end. A download that was opened again keeps its demo. */
export function withWorker({ name, source }: ProgramFile): ProgramFile {
  const hasWorker = source.includes(worker.slice(0, worker.indexOf('\n')));
  return toNodeFile({ name, source: hasWorker ? source : `${source.trimEnd()}\n\n${worker}` });
}
