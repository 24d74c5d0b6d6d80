import { toText } from '#engine/redis/index.ts';
import { UNNAMED_PREFIX, type PastedQueue } from '../../facts/model/pasted-queue.ts';
import { bySeverity, type Diagnosis } from '../../diagnosis.ts';
import { describeGaps, type Gap } from '../../verdict/gaps.ts';
import { diagnoseJobs } from './job-status.ts';
import { LESSONS } from '../../lessons.ts';
import type { NextJob } from '../../facts/next-job.ts';
import { describeCounts, describeKeyPurpose, describeLastEvent, describeNextSchedule } from './queue.ts';
import type { Assessment } from '../index.ts';
import type { Subject } from '../../verdict/subject.ts';
import { diagnoseNextJob } from './next-job.ts';

const NO_JOB_STATE: Diagnosis = {
  id: 'no-job-state',
  severity: 'note',
  title: 'The paste doesn’t show the state of the queue’s jobs.',
  evidence: [],
  lesson: LESSONS.overview,
};

const UNKNOWN_LIBRARY: Diagnosis = {
  id: 'unknown-library',
  severity: 'note',
  title: 'These keys may not belong to BullMQ.',
  evidence: [
    'Other queues use the same key names. The rest of this answer only applies if you use BullMQ with a custom prefix.',
  ],
  lesson: LESSONS.otherSystems,
};

/** Says what a paste shows about one BullMQ queue, and what it cannot rule out. */
export function diagnosePartialQueue(
  queue: PastedQueue,
  next: NextJob,
  { diagnoses: found, vitals }: Assessment,
  now: number,
): Subject {
  const verdict = diagnoseNextJob(next, queue, now);
  // A verdict leads only if it names a job.
  const isSpecific = (next.job ?? next.entry) !== undefined;
  const diagnoses = [
    queue.isAmbiguous && UNKNOWN_LIBRARY,
    ...found,
    isSpecific && verdict,
    ...diagnoseJobs(queue, now),
    describeNextSchedule(queue, now),
    describeCounts(queue),
    !isSpecific && (verdict ?? describeKeyPurpose(queue)),
    describeLastEvent(queue, now),
  ].filter((diagnosis) => typeof diagnosis === 'object');
  return {
    kind: 'bullmq',
    queue: queue.keyPrefix === UNNAMED_PREFIX ? undefined : { name: toText(queue.name), prefix: toText(queue.prefix) },
    diagnoses: diagnoses.length > 0 ? diagnoses.toSorted(bySeverity) : [NO_JOB_STATE],
    vitals,
    notRuledOut: describeGaps([...next.gaps, ...workerGaps(queue)]),
    commands: [],
  };
}

function workerGaps(queue: PastedQueue): readonly Gap[] {
  // Locks and `stalled-check` outlive a crashed worker, so no reply proves that one is running.
  const gaps: Gap[] = ['no-worker'];
  if (queue.part('active')?.exists !== false) gaps.push('stuck-active');
  if (queue.part('prioritized')?.exists) gaps.push('starvation');
  return gaps;
}
