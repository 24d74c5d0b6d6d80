import type { AnyNode } from 'acorn';

type Range = Pick<AnyNode, 'start' | 'end'>;

/** Edits one node. It is called for children first, so a parent's text ends up around theirs. */
export type Visitor = (node: AnyNode, ancestors: readonly AnyNode[]) => void;

/** Changes code by the positions in its syntax tree. Those stay valid after each change, and so do line numbers. */
export class CodeEdits {
  readonly original: string;
  readonly #characters: string[];

  constructor(original: string) {
    this.original = original;
    this.#characters = original.split('');
  }

  insert(position: number, text: string): void {
    this.#characters[position] = text + this.#characters[position];
  }

  wrap({ start, end }: Range, before: string, after: string): void {
    this.insert(start, before);
    this.#characters[end - 1] += after;
  }

  /** Keeps the line breaks in the range, and drops any earlier edit of it. */
  replace({ start, end }: Range, text: string): void {
    this.#characters.fill('', start, end)[start] = text + this.original.slice(start, end).replaceAll(/./g, '');
  }

  toString(): string {
    return this.#characters.join('');
  }
}
