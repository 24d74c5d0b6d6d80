/** Watches a job's `for await` loops over lines and streams, where each piece of a reply settles a promise. */
import { Interface } from 'node:readline';
import { Readable } from 'node:stream';
import { findActiveJobs } from './active-jobs.ts';
import { noteRead } from './reaction.ts';
import { spy } from './spy.ts';

function iterate(_source: object, _args: unknown[], proceed: () => unknown): unknown {
  const iterator = proceed() as AsyncIterator<unknown>;
  const jobs = findActiveJobs();
  if (jobs.length === 0) return iterator;
  spy(iterator, 'next', (_iterator, _none, next) => {
    const read = next() as Promise<unknown>;
    // A loop that outlives its job belongs to a client, and reads whether or not a reply is due.
    return jobs.some((job) => job.isActive()) ? read.finally(noteRead()) : read;
  });
  return iterator;
}

/** Returns the functions that stop watching. */
export function watchIterators(): (() => void)[] {
  // `node:readline` and `node:readline/promises` share this base class.
  const lines = Object.getPrototypeOf(Interface.prototype) as object;
  return [lines, Readable.prototype].map((prototype) => spy(prototype, Symbol.asyncIterator, iterate));
}
