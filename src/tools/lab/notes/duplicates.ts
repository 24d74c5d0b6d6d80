import { group } from 'd3-array';
import { code, quantity } from '#lib/words.ts';
import { LESSONS, type Run } from '#engine/runtime/index.ts';
import type { Note } from './note.ts';
import { describeQueue } from './queue-address.ts';

/** Ignoring a duplicate is what `jobId` and `deduplication` are for, so these notes are never warnings. */
export function noteDuplicates({ result }: Run): Note[] {
  // A scheduler chooses its own ids, and relies on repeats being ignored.
  const duplicates = (result.record.duplicates ?? []).filter(({ id }) => !id.startsWith('repeat:'));
  return [...group(duplicates, ({ queue, reason }) => `${reason} ${queue}`).values()].map((same): Note => {
    const { queue, id, reason } = same[0]!;
    const total = same.reduce((sum, { count }) => sum + count, 0);
    const ignored = `${quantity(total, 'add')} to ${describeQueue(queue)} ${total === 1 ? 'was ignored as a duplicate' : 'were ignored as duplicates'}`;
    const original = same.length === 1 ? `job ${code(id)}` : `${quantity(same.length, 'job')}, such as ${code(id)}`;
    const why =
      reason === 'job-id'
        ? 'A `jobId` stays in use until its job is removed, even after the job has finished.'
        : 'That is what the `deduplication` option asks for.';
    return {
      level: 'info',
      kind: 'duplicate',
      text: `${ignored} of ${original}. ${why}`,
      lesson: reason === 'job-id' ? LESSONS.sameId : undefined,
    };
  });
}
