/** Puts the values of a formula's named constants in place of their names. */
import { compile, namesIn, replaceTerms, type Formula, type Term } from '../formula/formula.ts';
import { parseLine } from '../formula/line.ts';
import { ungroup } from '../numbers.ts';
import type { Input } from './inputs.ts';

/** Reads a constant's value, such as `1e13` or `10 ** 13`. Returns undefined unless it is a finite number. */
export function readConstant(text = ''): Term | undefined {
  const parsed = parseLine(ungroup(text, 'decimal'));
  const isNumber = 'term' in parsed && parsed.names.length === 0 && Number.isFinite(compile(parsed.term, [])([]));
  return isNumber ? parsed.term : undefined;
}

/** Replaces each constant that has a value. @param fallback replaces the others */
export function fillConstants<T extends Formula>(formula: T, inputs: readonly Partial<Input>[], fallback?: Term): T {
  const term = replaceTerms(formula.term, (part) => {
    const input = part.kind === 'variable' ? inputs.find(({ name }) => name === part.name) : undefined;
    return input?.kind === 'constant' ? (readConstant(input.value) ?? fallback) : undefined;
  });
  return { ...formula, term, names: namesIn(term) };
}
