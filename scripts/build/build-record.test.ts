import { mkdirSync, mkdtempSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { isBuildCurrent, readInputs, recordBuild } from './build-record.ts';

let root;
const at = (path) => join(root, path);

function write(path, text) {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'build-record-'));
  for (const path of ['content/a.mdx', 'package-lock.json', 'dist/index.html', '.astro/lock']) write(path, 'one');
  recordBuild(root, {}, readInputs(root, {}));
});
afterEach(() => rmSync(root, { recursive: true }));

test('stays current when a source is saved unchanged, or when only the docs, browser tests and port change', () => {
  for (const path of ['content/a.mdx', 'docs/a.md', 'e2e/a.spec.ts', 'start.log']) write(path, 'one');
  expect(isBuildCurrent(root, { PORT: '8000' })).toBe(true);
});

test.each([
  'content/a.mdx',
  'content/new.mdx',
  'src/a.test.ts',
  'public/.well-known/new',
  'astro.config.mjs',
  'package-lock.json',
  'node_modules/.package-lock.json',
  '.env',
  'dist/index.html',
])('is out of date after a write to %s', (path) => {
  write(path, 'changed');
  expect(isBuildCurrent(root, {})).toBe(false);
});

test.each(['content/a.mdx', 'dist/index.html', 'dist', '.astro'])('is out of date after %s is deleted', (path) => {
  rmSync(at(path), { recursive: true });
  expect(isBuildCurrent(root, {})).toBe(false);
});

test('is out of date after a source is renamed', () => {
  renameSync(at('content/a.mdx'), at('content/b.mdx'));
  expect(isBuildCurrent(root, {})).toBe(false);
});

test('is out of date after an edit that keeps the file’s size and time', () => {
  const { atime, mtime } = statSync(at('content/a.mdx'));
  write('content/a.mdx', 'two');
  utimesSync(at('content/a.mdx'), atime, mtime);
  expect(isBuildCurrent(root, {})).toBe(false);
});

test.each(['BASE_PATH', 'SITE_URL', 'REPOSITORY_URL', 'COMPRESSION'])('is out of date for another %s', (name) => {
  expect(isBuildCurrent(root, { [name]: 'x' })).toBe(false);
});

test('is out of date if a source was edited during the build, even if the edit was undone', () => {
  const inputs = readInputs(root, {});
  utimesSync(at('content/a.mdx'), 1, 1);
  recordBuild(root, {}, inputs);
  expect(isBuildCurrent(root, {})).toBe(false);
});
