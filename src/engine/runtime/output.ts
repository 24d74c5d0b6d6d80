import { LIMITS, limitMessage, type RunLimit } from './limits.ts';
import type { ConsoleLine, Notice, RunError } from './run-result.ts';

const MAX_NOTICES = 50;
const MAX_NOTICE_LENGTH = 500;

/** Collects a run's lines, errors and notices. */
export class Output {
  readonly lines: ConsoleLine[] = [];
  readonly errors: RunError[] = [];
  readonly notices: Notice[] = [];
  hasReachedLimit = false;
  #lineCount = 0;
  #length = 0;
  readonly #onLine: ((line: ConsoleLine) => void) | undefined;

  constructor(onLine?: (line: ConsoleLine) => void) {
    this.#onLine = onLine;
  }

  /** Counts text that is about to be printed, and returns the limit that it exceeds, if any. */
  reserve(lines: number, length: number): RunLimit | undefined {
    this.#lineCount += lines;
    this.#length += length;
    if (this.#lineCount > LIMITS.lines) return 'lines';
    return this.#length > LIMITS.outputLength ? 'outputLength' : undefined;
  }

  /** Forgets what was printed, so that the limits apply afresh. */
  reset(): void {
    this.lines.length = this.#lineCount = this.#length = 0;
  }

  print(line: ConsoleLine): void {
    this.lines.push(line);
    this.#onLine?.(line);
  }

  /** A message that has been noted already is ignored. */
  addNotice(notice: Notice): void {
    const message = notice.message.slice(0, MAX_NOTICE_LENGTH);
    if (this.notices.length < MAX_NOTICES && this.notices.every((known) => known.message !== message))
      this.notices.push({ ...notice, message });
  }

  reportLimit(limit: RunLimit, place: Omit<RunError, 'message'>): void {
    if (!this.hasReachedLimit) this.errors.push({ ...place, message: limitMessage(limit) });
    this.hasReachedLimit = true;
  }
}
