import { extractMessages, MESSAGES, type KnownMessage } from '#engine/diagnosis/index.ts';
import { LESSONS, type Run } from '#engine/runtime/index.ts';
import type { Note } from './note.ts';

/** Returns causes before their effects. */
function recognise(lines: readonly string[]): KnownMessage[] {
  return extractMessages([...new Set(lines)].join('\n')).messages.map(({ id }) => MESSAGES[id]);
}

const isOutage = (message: KnownMessage): boolean =>
  message.isGeneric === true || message === MESSAGES['redis-refused'];

const explain = ({ title, cause, fix }: KnownMessage): string => `${title} ${cause} ${fix}`;

/** These errors stop a worker from finishing a job, which then stays active until it stalls. */
const STALL_CAUSES = new Set([MESSAGES['unknown-backoff'], MESSAGES['retention-option']].map(explain));

/** Gives the inspector's answer for each error that the program printed, if it recognises the error. */
export function noteKnownErrors({ spec: { faults }, result: { lines, errors } }: Run): Note[] {
  const printedTo = (wanted: string): string[] => lines.flatMap(({ stream, text }) => (stream === wanted ? text : []));
  const reported = recognise([...printedTo('stderr'), ...errors.map(({ message }) => message)]);
  // A correct program can log an error that it expects, or get one from a fault.
  const mistake =
    faults.length === 0 && reported.find((message) => message.severity === 'problem' && !isOutage(message));
  const isDisconnected = faults.some(({ kind }) => kind === 'disconnect');
  return [...new Set([...reported, ...recognise(printedTo('stdout'))])]
    .filter((message) => !(isDisconnected && isOutage(message)))
    .map((message) => ({
      level: message === mistake ? 'warning' : 'info',
      kind: 'known-error',
      text: explain(message),
      lesson: message.lesson.startsWith('/field-notes/#')
        ? undefined
        : { title: 'More about this error', path: message.lesson },
    }));
}

/** Links a note on a stalled job to the error that stalled it, because advice about stalls would lead away from that. */
export function redirectStalls(notes: readonly Note[]): readonly Note[] {
  const cause = notes.find(({ text }) => STALL_CAUSES.has(text));
  return notes.map((note) =>
    cause && note.lesson === LESSONS.stalledTooOften ? { ...note, lesson: cause.lesson } : note,
  );
}
