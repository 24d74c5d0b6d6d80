import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { toNodeFile } from './node-file.ts';

test.each([
  ['a.mjs', "import { format } from 'node:util'; console.log(format('ok'));"],
  ['a.cjs', "(async () => console.log(await require('node:util').format('ok')))();"],
  ['a.mjs', "#!/usr/bin/env node\nconsole.log(await require('node:util').format('ok'));"],
  ['a.mts', "const text: string = await 'ok'; console.log(text);"],
])('Node runs %s: %s', (name, source) => {
  const file = toNodeFile({ name: 'a.js', source });
  expect(file.name).toBe(name);
  const folder = mkdtempSync(join(tmpdir(), 'lab-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), file.source);
  expect(execFileSync(process.execPath, [name], { cwd: folder, encoding: 'utf8' })).toBe('ok\n');
});
