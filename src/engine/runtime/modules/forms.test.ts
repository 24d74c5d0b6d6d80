/** Each form of `import` and `export`, with Node's output as the right value. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { runSource } from '../testing/run-source.ts';

const runTabs = (tabs) => runSource('', { files: Object.entries(tabs).map(([name, source]) => ({ name, source })) });

/** Prints every export of a module, and again after calling its `change()`. */
const listing = (source, name = 'a.mjs') => ({
  'main.mjs': `import * as a from './${name}'; console.log({ ...a }); a.change?.(); console.log({ ...a });`,
  [name]: source,
});

const FORMS = {
  'several constants': {
    'main.mjs': `import { A, B } from './a.mjs'; console.log(A, B);`,
    'a.mjs': 'export const A = 1, B = A + 1;',
  },
  'several variables that are assigned later': listing(
    'export let a = 1, b, c = 3; export var d, e = 5; export function change() { a++; b = 2; c *= 2; d ??= 4; --e; }',
  ),
  'several variables with types': listing(
    `export const a: number = 1, b: Map<string, number> = new Map<string, number>(), c = 3 as const;
    export let d: string | undefined, e!: number; export function change(): void { d = 'd'; e = 5; }`,
    'a.mts',
  ),
  destructuring: listing(
    'export const { a, b: [c, , d = 4, ...e], ...f } = { a: 1, b: [2, 3], g: 5 }, [h] = [6]; export let [i] = [7], { j } = { j: i };',
  ),
  'assignments by destructuring and in loops': listing(
    `export let a = 1, b = 2, c, d = 1n, e = '1';
    export function change() { [a, b] = [b, a]; for (c of [3]); ({ e } = { e: e++ }); d++; }`,
  ),
  'a local that has the name of an export': listing(
    `export let a = 1; export function change() { let b, a = 2; a++; for (const a of [3]); class C { a = 4; } new C(); }`,
  ),
  'a list that comes before its declarations': listing(
    `export { a, b as c, f, b as default }; const a = 1; let b = 2; function f() {} export const change = () => b++;`,
  ),
  'names in quotes': {
    'main.mjs': `import { 'a-b' as a, 'c d' as c, __proto__ as p } from './b.mjs'; console.log(a, c.x, p);`,
    'a.mjs': `export const x = 1; export { x as 'e f' };`,
    'b.mjs': `export { 'e f' as 'a-b', x as __proto__ } from './a.mjs'; export * as 'c d' from './a.mjs';`,
  },
  'functions and classes': listing(
    `export function a() {} export async function b() {} export function* c() {} export async function* d() {}
    export class E { static f = 1; } export const g = () => {}; export const change = () => { a = 1; };`,
  ),
  'a default function without a name': listing('export default async function* (a = (1)) {}\n[1].map(String)'),
  'comments with brackets in the head of a default function': listing(
    `export /* ( */ default /* { */ async /* ( */ function /* (job) */ * // (job)
    ( /* ) */ ) /* { */ {}`,
  ),
  'comments with brackets around the parameters of a default function': {
    'main.mjs': `import f from './a.mjs'; console.log(f.name, f.length, f({ a: 1 }));`,
    'a.mjs': 'export default function /* (job) */ ( // (\n{ a }, /* ) */ b = (2)) { return a + b; }',
  },
  'comments with brackets in the heads of other exports': listing(
    `export default /* ( */ class /* { */ extends /* ( */ Error {}
    export /* ( */ function /* (job) */ a() {} export const b = async /* ( */ () /* { */ => 1;`,
  ),
  'comments with brackets among the types of a default function': listing(
    `export default function /* (a) */ (this: void, a: string): void;
    export default function /* (job) */ <T extends () => void> // (
    (this: void, a?: T | string): void {}`,
    'a.mts',
  ),
  'a default class without a name': listing('export default class extends Error {}\n[1].map(String)'),
  'a default class with a name': listing('export default class A { static a = A.name; } export const b = A.a;'),
  'a default arrow function': listing('export default () => 1\nexport const a = 1'),
  'a default expression': listing('let a = 1; export default (a, { a }); export const change = () => a++;'),
  'a default function that is reassigned': listing('export default function a() {} export const change = () => a = 1;'),
  'a default that is exported again': {
    'main.mjs': `import a, { b, default as c } from './b.mjs'; import d, * as e from './c.mjs'; console.log(a, b, c, d, e);`,
    'a.mjs': 'export default 1;',
    'b.mjs': `export { default, default as b } from './a.mjs';`,
    'c.mjs': `export * as default from './a.mjs';`,
  },
  'an import that is exported again': {
    ...listing(`import b, { c, change } from './b.mjs'; import * as d from './b.mjs'; export { b, c, d, change };`),
    'b.mjs': 'export default 1; export let c = 2; export const change = () => c++;',
  },
  'export * with a default and a name of its own': {
    ...listing(`export * from './b.mjs'; export * from './c.cjs'; export const a = 'own';`),
    'b.mjs': `export default 1; export const a = 'other', b = 2;`,
    'c.cjs': 'Object.defineProperty(exports, "default", { value: 1 });',
  },
  'built-in modules': {
    'main.mjs': `import path, * as all from 'node:path'; import { URL, URL as U } from 'url'; import { join, once } from './a.mjs';
      console.log(all.default === path, all.join === join, new URL('a:b').href, U === URL, typeof once);`,
    'a.mjs': `export * from 'node:path'; export { once } from 'node:events';`,
  },
  'an index that its own modules import': {
    'main.mjs': `import { a, b } from './index.mjs'; console.log(a(), b);`,
    'index.mjs': `export * from './a.mjs'; export * from './b.mjs';`,
    'a.mjs': `import { b } from './index.mjs'; export * from './index.mjs'; export const a = () => b, c = 1;`,
    'b.mjs': `import { c } from './a.mjs'; import { c as d } from './index.mjs'; export const b = c + d;`,
  },
  'hoisted exports in a cycle': {
    'main.mjs': `import { c } from './a.mjs'; export default function () { return c; } export var a = 1; export { b }; function b() {}`,
    'a.mjs': `import f, { a, b } from './main.mjs'; export const c = 2; console.log(f(), a, b);`,
  },
  'empty lists and imports without names': {
    'main.mjs': `import {} from './a.mjs'; import './b.mjs'; export {} from './c.mjs'; import * as a from './a.mjs'; console.log(Object.keys(a));`,
    'a.mjs': `console.log('a'); export {};`,
    'b.mjs': `console.log('b', this);`,
    'c.mjs': `console.log('c');`,
  },
  'the namespace object': {
    'main.mjs': `import * as a from './a.mjs'; console.log(a, Object.keys(a), a === (await import('./a.mjs')), 'b' in a);
      console.log(a.__esModule, a.toString, Object.getPrototypeOf(a), JSON.stringify(a), a[Symbol.toStringTag]);`,
    'a.mjs': 'export const b = 1, a = 2; export default 3;',
  },
  'assignments to imports': {
    'main.mjs': `import { a } from './a.mjs'; import * as all from './a.mjs';
      try { a = 2; } catch (error) { console.log(error.message); }
      try { all.a = 2; } catch (error) { console.log(error.name, a); }`,
    'a.mjs': 'export let a = 1;',
  },
  'calls of imports': {
    'main.mjs': `import f, { Map, A } from './a.mjs'
      console.log(f(), f?.(), f\`\`, typeof f, { f }.f === f, Map, new A().constructor.name, ((f) => f())(() => 1))
      switch (1) { case 1: const a = console.log
        f() }`,
    'a.mjs': 'export default function () { return this; } export const Map = 1; export class A {}',
  },
  'names that CommonJS uses': listing(
    `const exports = 1, module = 2, require = 3; export { exports, module, require }; export const __dirname = 4;`,
  ),
  JSON: {
    'main.mjs': `import a from './a.json' with { type: 'json' }; export { default } from './a.json' with { type: 'json' };
      console.log(a, (await import('./a.json', { with: { type: 'json' } })).default === a);`,
    'a.json': '{ "a": [1] }',
  },
  'an import of CommonJS': {
    'main.mjs': `import a, * as all from './a.cjs'; import b, { c } from './b.cjs';
      console.log(a, all.default === a, b, c, (await import('./a.cjs')).default === a);`,
    'a.cjs': 'module.exports = function a() {};',
    'b.cjs': `Object.defineProperty(exports, '__esModule', { value: true }); exports.default = 1; exports.c = 2;`,
  },
  'require() of an ES module': {
    'main.cjs': `console.log({ ...require('./a.mjs') }, { ...require('./b.mjs') }, require('./a.mjs') === require('./a.mjs'));`,
    'a.mjs': 'export default 1; export const a = 2, b = 3;',
    'b.mjs': 'export const a = 1;',
  },
  'types among the names': {
    'main.mts': `import { type A, b, f } from './b.mts'; import type { C } from './a.mts'; import type * as all from './a.mts';
      const a: A = b; console.log(a, f(1), Object.keys(await import('./b.mts')));`,
    'a.mts': `export type A = number; export interface C {} export declare const d: 1; export const b = 1; export default interface D {}
      export function f(a: string): string; export function f(a: number): number; export function f(a: unknown) { return a; }
      export abstract class E {}`,
    'b.mts': `export { type A, b } from './a.mts'; export type { C } from './a.mts'; export type * from './a.mts'; export * from './a.mts';`,
  },
};

describe.concurrent('the lab prints what Node prints', () => {
  test.for(Object.entries(FORMS))('%s', async ([, tabs], { onTestFinished }) => {
    const cwd = await mkdtemp(join(tmpdir(), 'lab-'));
    onTestFinished(() => rm(cwd, { recursive: true }));
    for (const [name, source] of Object.entries(tabs)) await writeFile(join(cwd, name), source);
    const env = { ...process.env, FORCE_COLOR: '0' };
    const { stdout } = await promisify(execFile)(process.execPath, [Object.keys(tabs)[0]], { cwd, env });
    const { errors, printed } = await runTabs(tabs);
    expect({ errors, output: printed.join('\n') }).toEqual({ errors: [], output: stdout.trimEnd() });
  });
});

test.each([
  ['export const a = 1,\n  b = 2,\n  f = () =>\n    null.x;', 4],
  ['import {\n  join,\n} from "path";\nexport {\n  f,\n};\nexport\nconst a: number = 1;\nfunction f() { null.x; }', 9],
  ['export default function // (job)\n(\n)\n{}\nexport function f() { null.x; }', 5],
  ['export default\n{\n};\nexport function f() { null.x; }', 4],
])('an error after exports that span several lines keeps its line: %j', async (source, line) => {
  const { errors } = await runTabs({ 'a.js': source, 'main.js': `import { f } from './a.js'; f();` });
  expect(errors).toMatchObject([{ process: 'a.js', line }]);
});

test.each([
  ['a default', `import a from './b.js'; a();`, 'default'],
  ['a name', `import { c } from './b.js'; const d = c;`, 'c'],
])('%s that no `export *` provides is reported', async (_, main, name) => {
  const tabs = { 'a.js': 'export default 1; export const a = 1;', 'b.js': `export * from './a.js';`, 'main.js': main };
  expect((await runTabs(tabs)).errors).toMatchObject([{ message: expect.stringContaining(`export named '${name}'`) }]);
});

test.each([
  ['an enum', 'export enum A { a = 1 } export const enum B { b } export const a = A.a + B.b;'],
  ['`import =` and `export =`', `import path = require('path'); export = { a: path.sep.length };`],
  ['a type that is exported again without `type`', `export { T } from './types'; export const a = 1;`],
  [
    'a name that is imported twice',
    `import { sep } from 'path'; import { sep } from 'path'; export const a = sep.length;`,
  ],
  ['a type that is imported and then exported', `import { T } from './types'; export { T }; export const a = 1;`],
  ['`import` with `module.exports`', `import { sep } from 'path'; module.exports = { a: sep.length };`],
  ['`export` with `exports`', 'export const b = 2; exports.a = 1;'],
  ['`export` with `module.exports`', 'export const b = 2; module.exports = { a: 1 };'],
])('the lab also accepts %s, as a bundler does', async (_, source) => {
  const tabs = {
    'main.ts': `import { a } from './a'; import './types'; console.log(a);`,
    'types.ts': 'export type T = 1;',
  };
  expect(await runTabs({ ...tabs, 'a.ts': source })).toMatchObject({ errors: [], printed: ['1'] });
});

describe('the last of several default exports wins', () => {
  /** Each exports something that returns `n`, or has it as a property. */
  const DEFAULTS: Record<string, (n: number) => string> = {
    'a function': (n) => `export default function () { return ${n}; }`,
    'an async function': (n) => `export default async function () { return ${n}; }`,
    'a named function': (n) => `export default function f${n}() { return ${n}; }`,
    'an arrow function': (n) => `export default (): number => ${n}`,
    'a class': (n) => `export default abstract class { static n = ${n}; }`,
    'an object': (n) => `export default { n: ${n} }`,
    'a name in a list': (n) => `const a${n} = { n: ${n} }; export { a${n} as default };`,
  };
  const names = Object.keys(DEFAULTS);

  test.each(names.flatMap((first) => names.map((last) => [first, last])))('%s and then %s', async (first, last) => {
    const result = await runTabs({
      'main.ts': `import a from './a'; console.log(a.n ?? (await a()));`,
      'a.ts': `${DEFAULTS[first](1)}\n${DEFAULTS[last](2)}`,
    });
    expect(result).toMatchObject({ errors: [], printed: ['2'] });
  });

  test('and the earlier ones are still evaluated', async () => {
    const result = await runSource('export default console.log(1);\nexport default console.log(2);');
    expect(result).toMatchObject({ errors: [], printed: ['1', '2'] });
  });
});
