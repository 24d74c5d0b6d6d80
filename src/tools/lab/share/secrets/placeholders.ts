import { PLACEHOLDER } from '#lib/url-login.ts';
import type { Secret } from './markers.ts';
import { withoutPrefix } from './shapes.ts';
import type { TextScanner } from './text.ts';

/**
 * Turns marked text into the text that is shared.
 * @param findLine returns the line of the file, counted from 1, on which this part of it has a secret
 */
export type Write = (marked: string, findLine: (secret: string) => number) => string;

export interface Cleaned {
  readonly source: string;
  /** Descriptions of what was dropped from the file, such as `the comments`. Names are between backticks. */
  readonly dropped: readonly string[];
}

/** The values that the sender was asked about, and whether each is kept. */
export type Choices = ReadonlyMap<string, boolean>;

interface Place {
  readonly file: string;
  /** This reads the file, so it is only called for the values that are listed. */
  readonly findLine: () => number;
}

const NUMBERS = new RegExp(String.raw`(?<=${PLACEHOLDER}-)\d+`, 'g');
/** Code often checks the length of a key that is at least this long. */
const LONG_KEY = 16;

/** Numbers a program's secrets, so that equal values stay equal and different ones stay different. */
export class Placeholders {
  /** Where each value was first replaced. */
  readonly places = new Map<string, Place>();
  readonly #scanner: TextScanner;
  readonly #choices: Choices;
  readonly #placeholders = new Map<string, string>();
  /** The numbers of the placeholders that the program already has. */
  readonly #taken: ReadonlySet<string>;
  #number = 0;

  constructor(scanner: TextScanner, program: string, choices: Choices) {
    this.#scanner = scanner;
    this.#choices = choices;
    this.#taken = new Set(program.match(NUMBERS));
  }

  writerFor(file: string): Write {
    // Keeping one value must not give away another that is inside it.
    const isRefused = ({ value }: Secret): boolean => this.#choices.get(value) === false;
    const { markers } = this.#scanner;
    const list = ({ text, value }: Secret, findLine: () => number): string => {
      if (this.places.has(value)) return '';
      this.places.set(value, { file, findLine });
      return markers.resolve(this.#scanner.parts(text), (part) => list(part, findLine));
    };
    const write: Write = (marked, findLine) =>
      markers.resolve(marked, (secret) => {
        const { text, value } = secret;
        if (this.#choices.get(value)) return write(markers.markCopies(this.#scanner.parts(text), isRefused), findLine);
        list(secret, () => findLine(text));
        return this.#placeholderFor(secret);
      });
    return write;
  }

  #placeholderFor({ value, isUser }: Secret): string {
    if (isUser) return PLACEHOLDER;
    if (!this.#placeholders.has(value)) {
      do this.#number += 1;
      while (this.#taken.has(String(this.#number)));
      const length = value.length >= LONG_KEY ? withoutPrefix(value).length : 0;
      this.#placeholders.set(value, `${PLACEHOLDER}-${this.#number}`.padEnd(length, 'x'));
    }
    return this.#placeholders.get(value)!;
  }
}
