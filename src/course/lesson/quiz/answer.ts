import type { Answer, OrderQuestion, Question } from './question.ts';

/** The items as they stand at first: never in the right order already. */
export function startingOrder({ items }: Pick<OrderQuestion, 'items'>, right: Answer): readonly string[] {
  return items.every((item, index) => item === right[index]) ? items.toReversed() : items;
}

/** Whether what a reader answered is right. Numbers may be written as one likes: `4,294,967,297`, `0x100000001`. */
export function isRight({ kind }: Pick<Question, 'kind'>, answered: Answer, right: Answer): boolean {
  if (kind === 'number') return readNumber(answered[0] ?? '') === Number(right[0]);
  return answered.length === right.length && answered.every((item, index) => item === right[index]);
}

/** The number that a reader typed, in decimal or hex, with or without separators; undefined when it is none. */
export function readNumber(typed: string): number | undefined {
  const digits = typed.replaceAll(/[\s,_']/g, '');
  return /^(?:-?\d+(?:\.\d+)?|0x[\da-f]+)$/i.test(digits) ? Number(digits) : undefined;
}
