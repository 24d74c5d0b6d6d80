import { MAX_DIAGNOSED, type PasteFacts } from '../facts/subject.ts';
import { MESSAGES, type MessageId } from '../messages/table.ts';
import type { FoundMessage } from '../parse/messages/errors.ts';
import type { Finding } from './finding.ts';
import { failedCommands } from './replies/failed-commands.ts';
import { describeJobs } from './replies/job-status.ts';

const RECORDED_ON_JOB = 'This error was recorded when a job failed, and its cause may since have been fixed.';

const HANDLER_CONNECTION: Finding = {
  id: 'handler-connection',
  severity: 'warning',
  title: 'A job failed with a connection error.',
  evidence: [
    RECORDED_ON_JOB,
    'The error came from the handler, so it probably concerns a service that the handler calls.',
  ],
  fix: 'Read the job’s `stacktrace` to find the call. Give the job `attempts` and a `backoff` so that it survives a short outage.',
  lesson: '/r4-04/',
};

/** A finding with the id and wording of a known message, except for the given details. */
export function fromMessage(id: MessageId, details: Partial<Finding> = {}): Finding {
  const { severity, title, cause, fix, lesson } = MESSAGES[id];
  return { id, severity, title, evidence: [cause], fix, lesson, ...details };
}

export function explainMessages(paste: PasteFacts): Finding[] {
  // A failed command allows a more specific answer than the table.
  const hasWrongType = failedCommands(paste).some(({ id }) => id === 'wrong-type');
  return paste.messages
    .filter(({ id }) => !(hasWrongType && id === 'wrong-type'))
    .map((message) =>
      message.source === 'job' && hasRecovered(paste)
        ? { ...explain(message), severity: 'note', fix: undefined }
        : explain(message),
    );
}

function explain({ id, source }: FoundMessage): Finding {
  const { cause, isGeneric } = MESSAGES[id];
  if (source === 'job')
    return isGeneric
      ? HANDLER_CONNECTION
      : fromMessage(id, { severity: 'warning', evidence: [RECORDED_ON_JOB, cause] });
  return fromMessage(id, {
    evidence: [
      cause,
      !!isGeneric && 'This error isn’t specific to Redis, so check that it came from a Redis connection.',
    ],
  });
}

/** Whether the pasted jobs that had an error went on to succeed. */
function hasRecovered({ queues, now }: PasteFacts): boolean {
  const jobs = queues.slice(0, MAX_DIAGNOSED).flatMap((queue) => describeJobs({ queue, now }));
  return jobs.some(({ id }) => id === 'job-recovered') && !jobs.some(({ id }) => id === 'job-failed');
}
