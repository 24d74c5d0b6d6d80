import { extractMessages, MESSAGES, type KnownMessage } from '#engine/diagnosis/index.ts';
import type { Run } from '#engine/runtime/index.ts';
import type { Note } from './note.ts';

/** Returns causes before their effects. */
function recognise(lines: readonly string[]): KnownMessage[] {
  return extractMessages([...new Set(lines)].join('\n')).messages.map(({ id }) => MESSAGES[id]);
}

const isOutage = (message: KnownMessage): boolean =>
  message.isGeneric === true || message === MESSAGES['redis-refused'];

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
      text: `${message.title} ${message.cause} ${message.fix}`,
      lesson: message.lesson.startsWith('/field-notes/#')
        ? undefined
        : { title: 'More about this error', path: message.lesson },
    }));
}
