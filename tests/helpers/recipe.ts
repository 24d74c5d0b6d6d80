import { runInThisContext } from 'node:vm';
import { readMarkedExample } from '#course/lesson/code/example-files.ts';
import { parseExample } from '#course/lesson/code/example-source.ts';

/** What “Copy recipe” gives a reader for a file in `examples/`. */
export function readRecipe(example: string): string {
  return parseExample(example, readMarkedExample(example)!).recipe;
}

/** Evaluates a recipe on its own, so that it fails if it relies on its demo, and returns its function. */
export function loadRecipe(example: string): (...args: unknown[]) => unknown {
  return runInThisContext(`'use strict'; (${readRecipe(example)})`);
}

/** Runs only the `if (withFix)` block of a file in `examples/`, on another queue. */
export function applyFix(example: string, variables: Readonly<Record<string, unknown>>): Promise<void> {
  const [, block] = /^ {2}if \(withFix\) (\{.+?^ {2}\})/ms.exec(readMarkedExample(example)!)!;
  return runInThisContext(`async ({ ${Object.keys(variables)} }) => ${block}`)(variables);
}
