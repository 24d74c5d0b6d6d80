import type { PastedQueue } from '../../facts/model/pasted-queue.ts';
import { MAX_DIAGNOSED, type PasteFacts } from '../../facts/subject.ts';
import { keyCode } from '../../format.ts';
import { LESSONS } from '../../lessons.ts';
import type { Finding } from '../finding.ts';

const hasWorkerKey = (queue: PastedQueue): boolean => queue.part('stalled-check')?.exists === true;

/** Finds queues that have jobs under one prefix and signs of a worker only under another. */
export function prefixMismatch(paste: PasteFacts): Finding[] {
  const queues = paste.queues.slice(0, MAX_DIAGNOSED);
  return queues.flatMap((queue): Finding | [] => {
    const other = queues.find((candidate) => candidate.name === queue.name && hasWorkerKey(candidate));
    if (!other || other.part('id')?.exists || hasWorkerKey(queue) || !queue.part('wait')?.exists) return [];
    return {
      severity: 'warning',
      title: `The producer and worker of ${keyCode(queue.name)} may be using different prefixes.`,
      evidence: [
        `Jobs are waiting under ${keyCode(queue.prefix)}, but the \`stalled-check\` key that workers write is under ${keyCode(other.prefix)}.`,
      ],
      fix: 'Give the `Worker` the same `prefix` option as the `Queue`. Changing the queue’s prefix instead would leave the waiting jobs behind.',
      lesson: LESSONS.noWorker,
    };
  });
}
