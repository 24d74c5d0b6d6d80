import { checkQueue } from '#engine/checker/execution.ts';
import type { Trace } from '#engine/checker/index.ts';
import { runLater } from '#practice/build/steps/run-later/index.ts';

/** Checks the solution to step 1 against step 2, which adds a second worker. Throws if that finds no race. */
export async function findRace(): Promise<{ message: string; trace: Trace }> {
  const { failure } = await checkQueue({ file: { name: 'queue.js', source: runLater.solution }, lastStep: 2 });
  if (failure?.step !== 2 || !failure.trace)
    throw new Error('The home page needs the solution to step 1 to pass that step and fail step 2.');
  return { message: failure.message, trace: failure.trace };
}
