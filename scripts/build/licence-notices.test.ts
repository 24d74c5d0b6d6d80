import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { build } from 'vite';
import { afterAll, expect, test } from 'vitest';
import { collectPackages, renderNotices } from './licence-notices.ts';

const root = mkdtempSync(join(tmpdir(), 'licences-'));
const fonts = join(root, 'fonts');
afterAll(() => rmSync(root, { recursive: true }));

function write(file: string, text: string): string {
  const path = join(root, file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

function addPackage(name: string, files: Record<string, string>, fields: object = {}): string {
  for (const [file, text] of Object.entries(files)) write(`node_modules/${name}/${file}`, text);
  const manifest = { name, version: '1.0.0', type: 'module', ...fields };
  return dirname(write(`node_modules/${name}/package.json`, JSON.stringify(manifest)));
}

test('lists bundled packages, their dependencies and fonts, but not unused packages', async () => {
  addPackage('@scope/direct', { 'index.js': 'import "indirect"; console.log(1);', 'license.md': 'Direct terms' });
  addPackage('indirect', { 'index.js': 'console.log(2);', 'LICENSE/MIT': 'Indirect terms' });
  addPackage('unused', { 'index.js': 'export const x = 3;', LICENSE: 'Unused terms' }, { sideEffects: false });
  write('fonts/LICENSE.sans.txt', 'Font terms');
  const input = write('main.js', 'import "@scope/direct"; import { x } from "unused";');

  const packages = new Set<string>();
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [collectPackages(packages)],
    build: { write: false, rolldownOptions: { input } },
  });
  expect(renderNotices(packages, fonts).match(/\w+ terms/g)).toEqual(['Direct terms', 'Indirect terms', 'Font terms']);
});

test('falls back to the declared licence when a package has no licence file', () => {
  const folder = addPackage('declared', {}, { license: 'ISC', author: { name: 'Example Ltd' } });
  expect(renderNotices([folder], fonts)).toContain('Example Ltd under the ISC licence');
});

test('rejects a package with no licence', () => {
  expect(() => renderNotices([addPackage('bare', {})], fonts)).toThrow(/bare 1\.0\.0 .* no licence/);
});
