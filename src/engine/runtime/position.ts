/** A position is a tab and a line in one number, so that compiled code can note it cheaply. In the first tab it is the line. */
import type { RunError } from './run-result.ts';
import type { ProgramFile } from './run-spec.ts';
import { frameInStack, programUrl } from './stack.ts';

type Files = readonly ProgramFile[];

/** More than a file of the greatest length can have. */
const LINES_PER_FILE = 1_000_000;

const blamed = new WeakMap<object, number>();

export function toPosition(files: Files, file: ProgramFile, line: number): number {
  return files.indexOf(file) * LINES_PER_FILE + line;
}

/** Position 0 means that no line has run, and gives nothing. */
export function describePosition(files: Files, position: number): Pick<RunError, 'process' | 'line'> {
  const file = files[Math.floor(position / LINES_PER_FILE)];
  const line = position % LINES_PER_FILE;
  return position > 0 && file ? { process: file.name, ...(line > 0 && { line }) } : {};
}

/** Gives a position to an error whose stack does not show its cause, such as a syntax error. */
export function blame<T>(error: T, position: number): T {
  if (error instanceof Error) blamed.set(error, position);
  return error;
}

/** Where in the reader's tabs an error came from, if that is known. */
export function findPosition(files: Files, error: unknown): number | undefined {
  if (error instanceof Error && blamed.has(error)) return blamed.get(error);
  const frame = frameInStack(error);
  const file = files.find(({ name }) => programUrl(name) === frame?.url);
  return frame && file && toPosition(files, file, frame.line);
}
