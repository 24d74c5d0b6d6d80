import type { Diagnosis } from '../../diagnosis.ts';
import type { PastedQueue } from '../../facts/model/pasted-queue.ts';
import { keyCode } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';

const hasWorkerKey = (queue: PastedQueue): boolean => queue.part('stalled-check')?.exists === true;

/** Finds queues that have jobs under one prefix and signs of a worker only under another. */
export function diagnosePrefixes(queues: readonly PastedQueue[]): Diagnosis[] {
  return queues.flatMap((queue): Diagnosis[] => {
    const other = queues.find((candidate) => candidate.name === queue.name && hasWorkerKey(candidate));
    if (!other || other.part('id')?.exists || hasWorkerKey(queue) || !queue.part('wait')?.exists) return [];
    return [
      {
        id: 'prefix-mismatch',
        severity: 'warning',
        title: `The producer and worker of ${keyCode(queue.name)} may be using different prefixes.`,
        evidence: [
          `Jobs are waiting under ${keyCode(queue.prefix)}, but the \`stalled-check\` key that workers write is under ${keyCode(other.prefix)}.`,
        ],
        fix: 'Give the `Queue` and the `Worker` the same `prefix` option.',
        lesson: LESSONS.noWorker,
      },
    ];
  });
}
