import { bisectRight } from 'd3-array';

/** A paste with its lines trimmed and joined, so that it can be searched wherever a terminal wrapped it. */
export class UnwrappedText {
  readonly text: string;
  readonly #lines: string[];
  readonly #offsets: number[] = [];

  constructor(original: string) {
    this.#lines = original.split('\n');
    let text = '';
    for (const line of this.#lines) {
      this.#offsets.push(text.length);
      text += line.trim();
    }
    this.text = text;
  }

  /** The original line, counted from 0, of an offset in `text`. */
  lineAt(offset: number): number {
    return Math.max(0, bisectRight(this.#offsets, offset) - 1);
  }

  /** Blanks the original lines that overlap a range of `text`. The end is exclusive. */
  blank(start: number, end: number): void {
    this.#lines.fill('', this.lineAt(start), this.lineAt(end - 1) + 1);
  }

  /** The original text after blanking, with its line numbers unchanged. */
  rest(): string {
    return this.#lines.join('\n');
  }
}
