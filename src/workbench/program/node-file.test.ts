import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runSource } from '#engine/runtime/testing/run-source.ts';
import { toNodeFile } from './node-file.ts';

test.each([
  ['a.mjs', "import { format } from 'node:util'; console.log(format('ok'));"],
  ['a.cjs', "(async () => console.log(await require('node:util').format('ok')))();"],
  ['a.mjs', "#!/usr/bin/env node\nconsole.log(await require('node:util').format('ok'));"],
  ['a.mts', "const text: string = await 'ok'; console.log(text);"],
])('Node and the lab both run the download %s: %s', async (name, source) => {
  const file = toNodeFile({ name: 'a.js', source });
  expect(file.name).toBe(name);
  const folder = mkdtempSync(join(tmpdir(), 'lab-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), file.source);
  expect(execFileSync(process.execPath, [name], { cwd: folder, encoding: 'utf8' })).toBe('ok\n');
  expect(await runSource('', { files: [file] })).toMatchObject({ errors: [], printed: ['ok'] });
});

test('downloaded tabs still import each other', async () => {
  const tabs = [
    { name: 'main.js', source: "import { a } from '../lib/a'; console.log(a, require('./b.js'), './a');" },
    { name: 'a.ts', source: 'export const a: number = 1;' },
    { name: 'b.js', source: 'module.exports = 2;' },
  ];
  const files = tabs.map((tab) => toNodeFile(tab, tabs));
  const folder = mkdtempSync(join(tmpdir(), 'lab-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const { name, source } of files) writeFileSync(join(folder, name), source);
  expect(execFileSync(process.execPath, ['main.mjs'], { cwd: folder, encoding: 'utf8' })).toBe('1 2 ./a\n');
  expect(await runSource('', { files })).toMatchObject({ errors: [], printed: ['1 2 ./a'] });
});
