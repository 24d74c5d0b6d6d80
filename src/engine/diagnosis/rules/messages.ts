import type { FoundMessage } from '../parse/messages/errors.ts';
import { MESSAGE_IDS, MESSAGES } from '../messages/table.ts';
import { bySeverity, mergeDiagnoses, type Diagnosis } from '../diagnosis.ts';

const RECORDED_ON_JOB = 'This error was recorded when a job failed, and its cause may since have been fixed.';

const HANDLER_CONNECTION: Diagnosis = {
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

function explain({ id, source }: FoundMessage): Diagnosis {
  const { severity, title, cause, fix, lesson, isGeneric } = MESSAGES[id];
  const diagnosis = { id, severity, title, evidence: [cause], fix, lesson };
  if (source === 'job')
    return isGeneric ? HANDLER_CONNECTION : { ...diagnosis, severity: 'warning', evidence: [RECORDED_ON_JOB, cause] };
  if (!isGeneric) return diagnosis;
  return {
    ...diagnosis,
    evidence: [cause, 'This error isn’t specific to Redis, so check that it came from a Redis connection.'],
  };
}

/** Server findings that are not in the table rank first, because they describe causes. */
const rank = ({ id }: Diagnosis): number =>
  id === HANDLER_CONNECTION.id ? MESSAGE_IDS.length : MESSAGE_IDS.findIndex((other) => other === id);

/**
 * Returns one diagnosis per cause. The most severe come first, and within a severity, causes precede their effects.
 * @param found what the rules found in the server’s details
 * @param hasRecovered whether the pasted job later succeeded, which reduces its errors to notes
 */
export function diagnoseMessages(
  messages: readonly FoundMessage[],
  found: readonly Diagnosis[],
  hasRecovered = false,
): Diagnosis[] {
  const explained = messages.map((message): Diagnosis =>
    hasRecovered && message.source === 'job'
      ? { ...explain(message), severity: 'note', fix: undefined }
      : explain(message),
  );
  return mergeDiagnoses([...explained, ...found]).toSorted((a, b) => bySeverity(a, b) || rank(a) - rank(b));
}
