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

/** Evaluates one of a program's top-level functions, with the given variables in scope. */
export function loadFunction(
  source: string,
  name: string,
  variables: Readonly<Record<string, unknown>> = {},
): (...args: unknown[]) => unknown {
  const [code] = new RegExp(`^(?:async )?function ${name}\\(.+?^}`, 'ms').exec(source)!;
  return runInThisContext(`({ ${Object.keys(variables)} }) => ${code}`)(variables);
}

/** Runs only the `if (withFix)` block of a file in `examples/`, on another queue. */
export function applyFix(example: string, variables: Readonly<Record<string, unknown>>): Promise<void> {
  const [, block] = /^ {2}if \(withFix\) (\{.+?^ {2}\})/ms.exec(readMarkedExample(example)!)!;
  return runCode(block!, variables);
}

/** Runs only a program's first `for (const … of await …)` loop, on another queue. */
export function runLoop(source: string, variables: Readonly<Record<string, unknown>>): Promise<void> {
  const [loop] = /^( *)for \(const \w+ of await [^\n]+(?:;$|\{$.+?^\1\})/ms.exec(source)!;
  return runCode(loop, variables);
}

/** Runs statements that use `await`, with the given variables in scope. */
export function runCode(code: string, variables: Readonly<Record<string, unknown>>): Promise<void> {
  return runInThisContext(`async ({ ${Object.keys(variables)} }) => { ${code} }`)(variables);
}
