import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runSource } from '../testing/run-source.ts';

const runTabs = (tabs: Record<string, string>, settings = {}) =>
  runSource('', { files: Object.entries(tabs).map(([name, source]) => ({ name, source })), ...settings });

test.each(
  Object.entries({
    'live bindings and one evaluation': {
      'main.mjs': `console.log('main'); import add, { count } from './a.mjs'; import * as b from './b.mjs';
        add(); console.log(count, b.count, b.renamed, b.all.count, import.meta.main);`,
      'a.mjs': `console.log('a', import.meta.main); export let count = 0; export default function add() { count += 1; }`,
      'b.mjs': `export * from './a.mjs'; export { count as renamed } from './a.mjs'; export * as all from './a.mjs';`,
    },
    'top-level await': {
      'main.mjs': `import { b } from './b.mjs'; console.log(b); console.log((await import('./c.mjs')).default);`,
      'a.mjs': `export const a = await new Promise((done) => setTimeout(done, 5, 1));`,
      'b.mjs': `import { a } from './a.mjs'; export const b = a + 1;`,
      'c.mjs': `export default await 'c';`,
    },
    'a cycle of ES modules': {
      'main.mjs': `import { read } from './a.mjs'; export function early() { return 1; } export const late = await 2; console.log(read());`,
      'a.mjs': `import { early, late } from './main.mjs'; console.log(early()); export const read = () => late;
        try { late; } catch (error) { console.log(error.message); }`,
    },
    'a cycle of CommonJS modules': {
      'main.cjs': `exports.a = 1; console.log(require('./a.cjs'), require('./data.json'), require.main === module); exports.b = 2;`,
      'a.cjs': `module.exports = { ...require('./main.cjs'), isMain: require.main === module };`,
      'data.json': '{ "port": 1 }',
    },
    'both module systems': {
      'main.mjs': `import a, { x } from './a.cjs'; console.log(a, x);`,
      'a.cjs': `exports.x = require('./b.mjs').y; try { require('./c.mjs'); } catch (error) { console.log(error.code); }`,
      'b.mjs': 'export const y = 1;',
      'c.mjs': 'await 1;',
    },
  }),
)('tabs behave like files in Node: %s', async (_, tabs) => {
  const folder = mkdtempSync(join(tmpdir(), 'lab-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, source] of Object.entries(tabs)) writeFileSync(join(folder, name), source);
  const [main] = Object.keys(tabs);
  const printed = execFileSync(process.execPath, [main], { cwd: folder, encoding: 'utf8' }).trimEnd().split('\n');
  expect(await runTabs(tabs)).toMatchObject({ errors: [], printed, processes: [{ name: main }] });
});

test.each([
  ['./settings', 'settings.js'],
  ['./settings.js', 'settings.ts'],
  ['../config/settings.mjs', 'settings.mjs'],
  ['./app.settings', 'app.settings.ts'],
  ['./config', 'config/index.ts'],
  ['@/config/settings', 'settings.ts'],
  ['~/config', 'src/config/index.ts'],
  ['#settings', 'settings.js'],
  ['$lib/server/settings.js', 'settings.ts'],
  ['src/config/settings', 'config/settings.ts'],
])('%s finds the tab %s', async (specifier, name) => {
  const result = await runTabs({
    [name]: 'export const connection = { port: Number(process.env.REDIS_PORT) };',
    'main.ts': `import { Queue } from 'bullmq'; import { connection } from '${specifier}';
      const queue = new Queue('letters', { connection }); await queue.add('welcome', {});
      console.log('waiting', await queue.getWaitingCount()); await queue.close();`,
  });
  expect(result).toMatchObject({ errors: [], notices: [], printed: ['waiting 1'], processes: [{ name: 'main.ts' }] });
});

test.each([
  ['@/sms/queue', { printed: ['sms'] }],
  ['../../sms/queue.js', { printed: ['sms'] }],
  ['@/queue', { errors: [{ message: expect.stringContaining('could mean lib/mail/queue.ts or lib/sms/queue.ts') }] }],
])('%s chooses between tabs of one name only by their folders', async (specifier, expected) => {
  const result = await runTabs({
    'lib/mail/queue.ts': `export default 'mail';`,
    'lib/sms/queue.ts': `export default 'sms';`,
    'main.ts': `import name from '${specifier}'; console.log(name);`,
  });
  expect(result).toMatchObject(expected);
});

test('each process has its own copy of a module, and a fault on the module is explained', async () => {
  const user = `console.log(++require('./shared').count)`;
  const faults = [{ kind: 'kill', at: 0, process: 'shared.js' }];
  expect(await runTabs({ 'a.js': user, 'b.js': user, 'shared.js': 'exports.count = 0' }, { faults })).toMatchObject({
    printed: ['1', '1'],
    notices: [{ process: 'shared.js' }],
  });
});

test.each([
  ['export const f = 1;\nconst = 1', 'a.js', 2, 'SyntaxError'],
  ['export const f = 1;\nthrow 42', 'a.js', 2, 'Uncaught 42'],
  ['export function f() {\n  null.x }', 'a.js', 2, 'TypeError'],
  ['export function f() {\n  for (;;); }', 'a.js', 2, 'loop iterations'],
  ['export const f = 1;\nimport "./lib/gone"', 'a.js', 2, 'Add a tab named gone.js'],
  ['export const f = 1;\nrequire("./gone.js")', 'a.js', 2, 'This program has: a.js, main.js'],
  ['export const g = 1', 'main.js', 3, "does not provide an export named 'f'"],
  ['export const f = 1', 'main.js', 4, 'is not a function'],
])('an error names its tab and line: %j', async (source, process, line, message) => {
  const { errors } = await runTabs({ 'a.js': source, 'main.js': `\n\nimport { f } from './a.js';\nf();` });
  expect(errors).toMatchObject([{ process, line, message: expect.stringContaining(message) }]);
});

test('dotenv works without a .env tab, and reads one if there is', async () => {
  const main = `import 'dotenv/config'; import dotenv from 'dotenv';
    console.log(process.env.QUEUE ?? 'chores', process.env.REDIS_PORT, dotenv.config().error?.code);`;
  expect(await runTabs({ 'main.js': main })).toMatchObject({ errors: [], printed: ['chores 6379 ENOENT'] });
  expect(await runTabs({ '.env': '# Settings\nQUEUE="a b" # name\nREDIS_PORT=1', 'main.js': main })).toMatchObject({
    errors: [],
    printed: ['a b 6379 undefined'],
  });
});

test('reads settings from tabs with other usual names, without running them', async () => {
  const main = `import { config } from 'dotenv'; const processEnv = {};
    config({ path: ['.env.development.local', 'config.env'], processEnv });
    console.log(processEnv.QUEUE, processEnv.URL, process.env.QUEUE);`;
  const tabs = { '.env.development.local': 'QUEUE=a b', 'config.env': '# Settings\nURL=redis://cache', 'env.js': main };
  expect(await runTabs(tabs)).toMatchObject({ errors: [], printed: ['a b redis://cache undefined'] });
});

test.each([
  [`const Bull = require('bull');`, 'Bull'],
  [`import { createClient } from 'redis'; createClient();`, 'the redis package'],
  [`import { Processor } from '@nestjs/bullmq'; @Processor('a') export class A {}`, 'NestJS'],
  [`import { NestFactory } from '@nestjs/core'; NestFactory.create();`, 'NestJS'],
  [`class A { constructor(@InjectQueue('a') private queue: Queue) {} }`, 'decorators'],
])('%s is refused with an equivalent that runs', async (source, name) => {
  const { errors } = await runTabs({ 'app.ts': `\n${source}` });
  expect(errors).toMatchObject([{ line: 2, message: expect.stringContaining(`does not support ${name}`) }]);
  const equivalent = await runSource(errors[0].message.split('\n\n')[1], { duration: 1000 });
  expect(equivalent.errors).toEqual([]);
  expect(equivalent.printed[0]).toContain('ada');
});

test('warns against reusing a Bull queue when a program imports Bull', async () => {
  const { errors } = await runTabs({ 'app.js': `const Bull = require('bull');` });
  expect(errors).toMatchObject([{ message: expect.stringContaining('a new queue name or prefix') }]);
});
