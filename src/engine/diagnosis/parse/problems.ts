import { mentionsCredentials } from './commands/credentials.ts';
import type { Problem } from './paste.ts';
import { isProse } from './prose.ts';
import { excerpt } from './text.ts';

export const SNAPSHOT_HINT = 'Take a snapshot of the queue instead';
export const COUNTS_SKIPPED = 'The counts were skipped. ';

const MAX_PROBLEMS = 100;

/** Collects problems during parsing. Line numbers are zero-based here. */
export class Problems {
  readonly #problems: Problem[] = [];
  /** Commentary, which is reported only if the paste holds nothing else. */
  readonly #prose: Problem[] = [];

  /**
   * @param message a sentence without its full stop
   * @param found the offending text, which is quoted unless it may hold a credential
   */
  add(line: number, message: string, found?: string): void {
    if (this.#problems.length >= MAX_PROBLEMS) return;
    const suffix = found === undefined ? '' : `, found ${found.trim() === '' ? 'nothing' : excerpt(found)}`;
    if (found !== undefined && (mentionsCredentials(found) || mentionsCredentials(message))) this.addUnrecognised(line);
    else this.#problems.push({ line, message: `${message}${suffix}.` });
  }

  addUnrecognised(line: number, text = ''): void {
    const list = isProse(text) ? this.#prose : this.#problems;
    if (list.length >= MAX_PROBLEMS) return;
    const subject = text.trim() === '' || mentionsCredentials(text) ? 'This text' : excerpt(text);
    list.push({ line, message: `${subject} was not recognised as a Redis command, reply or score.` });
  }

  addAll(other: Problems): void {
    this.#problems.push(...other.#problems.slice(0, MAX_PROBLEMS - this.#problems.length));
    this.#prose.push(...other.#prose.slice(0, MAX_PROBLEMS - this.#prose.length));
  }

  /** Returns the problems in line order. */
  list({ includeProse }: { readonly includeProse: boolean }): readonly Problem[] {
    return [...this.#problems, ...(includeProse ? this.#prose : [])].toSorted((a, b) => a.line - b.line);
  }
}
