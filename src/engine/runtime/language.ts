import type { ProgramFile } from './run-spec.ts';

/** `new Queue<Data>('mail')` is valid JavaScript too, but nobody means it as two comparisons. */
const TYPE_ARGUMENT = /(?:\bnew [\w.]+|\.add(?:Bulk)?)<\w[\w\s,.<>[\]]{0,200}>\(/;

/** Any other tab is read as JavaScript first, and as TypeScript only if that fails. */
export const isTypeScript = ({ name, source }: ProgramFile): boolean =>
  /\.[cm]?ts$/.test(name) || TYPE_ARGUMENT.test(source);
