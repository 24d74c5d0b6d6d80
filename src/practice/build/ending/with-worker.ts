import type { ProgramFile } from '#engine/runtime/index.ts';
import { toNodeFile } from '#workbench/program/node-file.ts';
import { hasOwnClient } from './own-client.ts';
import refusal from './refusal.js?raw';
import worker from './worker.js?raw';

const WORKER_HEADING = worker.slice(0, worker.indexOf('\n'));
const REFUSAL = `${refusal}\n`;

/**
 * The reader's queue as a file for Node, with a demo at its end. A download that was opened again keeps its demo. If the
 * queue has its own Redis client, the file starts with a refusal, so that not even its top-level code runs.
 */
export function withWorker({ name, source }: ProgramFile): ProgramFile {
  const queue = source.replace(REFUSAL, '');
  const program = queue.includes(WORKER_HEADING) ? queue : `${queue.trimEnd()}\n\n${worker}`;
  const demoStart = program.indexOf('\nif ', program.indexOf(WORKER_HEADING)) + 1;
  const start = hasOwnClient(program, demoStart) ? REFUSAL : '';
  return toNodeFile({ name, source: program.replace(/^(?:#!.*\n)?/, (hashbang) => hashbang + start) });
}
