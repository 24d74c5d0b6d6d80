import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS } from './run-spec.ts';
import { run } from './run.ts';

test.each(globSync('examples/*.js'))('%s prints what it prints on real Redis, then exits', async (path) => {
  const files = [{ name: basename(path), source: readFileSync(path, 'utf8') }];
  const { lines, errors, notices, processes } = await run({ ...DEFAULT_SETTINGS, files });
  expect(errors).toEqual([]);
  expect(notices).toEqual([]);
  expect(lines.map(({ text }) => `${text}\n`).join('')).toBe(
    readFileSync(`examples/output/${basename(path, '.js')}.txt`, 'utf8'),
  );
  expect(processes[0].endedAt).toBeDefined();
});
