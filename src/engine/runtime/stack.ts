const PROGRAM_FRAME = /(lab:\/\/\/\S+?):(\d+):\d+/;

/** The name of a reader's file in stack traces. */
export function programUrl(name: string): string {
  return `lab:///${encodeURIComponent(name).replaceAll("'", '%27')}`;
}

/** The innermost frame of the reader's files in an error's stack, if there is one. */
export function frameInStack(error: unknown): { readonly url: string; readonly line: number } | undefined {
  const match = error instanceof Error ? PROGRAM_FRAME.exec(String(error.stack)) : null;
  return match ? { url: match[1]!, line: Number(match[2]) } : undefined;
}

/** The line of {@link frameInStack}, for a program with a single file. */
export function lineInStack(error: unknown): number | undefined {
  return frameInStack(error)?.line;
}

/** Captures the call stack. Most of the cost comes later, and only if the stack is read. */
export function captureStack(): Error {
  // V8 keeps ten frames by default, and a library can use them all.
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 50;
  const error = new Error('A stack trace.');
  Error.stackTraceLimit = limit;
  return error;
}

/** The innermost line of the reader's file on the call stack, if there is one. */
export function callingLine(): number | undefined {
  return lineInStack(captureStack());
}

/** Removes stack frames in the bundled libraries and the lab itself from printed text. */
export function hideInternalFrames(text: string): string {
  return text.replaceAll(/\n {4,}at .*(?::\d+:\d+\)?|<anonymous>\))/g, (frame) =>
    PROGRAM_FRAME.test(frame) ? frame : '',
  );
}

/** Rewrites a Firefox or Safari stack in V8's format. Node's formatter expects it to start with the message. */
function normaliseStack(error: unknown): void {
  if (!(error instanceof Error) || typeof error.stack !== 'string') return;
  const heading = Error.prototype.toString.call(error);
  if (error.stack.startsWith(heading) || error.stack.includes('\n    at ')) return;
  const frames = error.stack.match(new RegExp(PROGRAM_FRAME, 'g')) ?? ['lab:0:0'];
  Reflect.defineProperty(error, 'stack', {
    value: [heading, ...frames].join('\n    at '),
    writable: true,
    configurable: true,
  });
}

/** Prepares the errors in a value for printing, as deep as the console shows by default. */
export function normaliseStacks(value: unknown, depth = 3): void {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return;
  normaliseStack(value);
  if (depth === 0) return;
  const shown = Array.isArray(value) ? Array.prototype.slice.call(value, 0, 100) : value;
  for (const property of Object.values(Object.getOwnPropertyDescriptors(shown)))
    normaliseStacks(property.value, depth - 1);
}
