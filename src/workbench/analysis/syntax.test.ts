import { expect, test } from 'vitest';
import { findSyntaxError } from './syntax.ts';

test.each([
  '',
  '#!/usr/bin/env node\nawait using a = open(); x ??= /[\\p{L}--a]/v;',
  "import data from './a.json' with { type: 'json' }; export * as all from 'a';",
  'class A { static #a = 1n; static { A.#a++; } accessor b = #a in this; }',
  'type A<T> = T extends `${infer U extends number}` ? { -readonly [K in keyof T as `a${K}`]?: U } : never;',
  'function f<const T>(this: A, a?: T): asserts a is T {} const g = async <T,>(a: T): Promise<T> => a!;',
  'abstract class A<in out T> { abstract f(): void; declare readonly b: [a: 1, b?: 2]; } let c: abstract new () => A;',
  "import type { Job } from 'bullmq'; import { type Queue } from 'bullmq'; try {} catch (error: unknown) {}",
  "@Processor('a') export class A { constructor(@Inject() private readonly b: B) {} }",
])('accepts %s', async (source) => expect(await findSyntaxError(source)).toBeUndefined());

test.each([
  ['add({ delay: 1 attempts: 2 });', 'attempts'],
  ['const a: number = 1;\nconst b = ;', ';'],
  ['if (a) {\n  b();\n\n', ';'],
])('finds the error in %s', async (source, marked) => {
  const { from, to, text } = (await findSyntaxError(source))!;
  expect(source.slice(from, to)).toBe(marked);
  expect(text).toMatch(/^Syntax error: Unexpected token/);
});
