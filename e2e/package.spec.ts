/** Packs the existing build, installs the tarball in an empty folder and runs its command. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { Redis } from 'ioredis';
import manifest from '../package.json' with { type: 'json' };
import { bundleCli } from '../scripts/package/bundle.mjs';
import { Child } from '#tests/helpers/child.ts';
import { wake } from './fixtures.ts';

// Keeps the tests in one worker, so that the package is installed once.
test.describe.configure({ mode: 'default' });

let folder: string;
let modules: string;
let bin: string;
let tarball: { filename: string; unpackedSize: number };

function npm(cwd: string, ...args: string[]): string {
  const flags = ['--offline', '--no-audit', '--loglevel=error', `--cache=${join(folder, 'cache')}`];
  return execFileSync('npm', [...args, ...flags], { cwd, encoding: 'utf8' });
}

const run = (...args: string[]) => spawnSync(bin, args, { encoding: 'utf8', timeout: 30_000 });

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'package-'));
  const source = join(folder, 'source');
  for (const path of ['bin', 'dist', '.gitignore']) cpSync(path, join(source, path), { recursive: true });
  await bundleCli(join(source, 'lib'));
  // `prepare` would build the site a second time.
  const scripts = { ...manifest.scripts, prepare: undefined };
  writeFileSync(join(source, 'package.json'), JSON.stringify({ ...manifest, scripts }));
  tarball = Object.values<typeof tarball>(JSON.parse(npm(source, 'pack', '--json')))[0]!;

  const project = join(folder, 'project');
  modules = join(project, 'node_modules');
  mkdirSync(modules, { recursive: true });
  npm(project, 'install', join(source, tarball.filename));
  bin = join(modules, '.bin', manifest.name);
});

test.afterAll(() => rmSync(folder, { recursive: true }));

test('installs under 40 MB with no dependencies', () => {
  // The limit is only there to catch files that are packed by accident.
  expect(tarball.unpackedSize).toBeLessThan(40e6);
  expect(readdirSync(modules).filter((name) => !name.startsWith('.'))).toEqual([manifest.name]);
});

test('includes licences for the pages, the service worker, the Lua scripts and the fonts', () => {
  const notices = readFileSync(join(modules, manifest.name, 'dist/third-party-licences.txt'), 'utf8');
  for (const name of ['react-dom', 'workbox-core', 'bullmq', 'minisearch', 'Font:'])
    expect(notices).toContain(`=\n${name} `);
});

test('serves a lesson with a working figure', async ({ page }) => {
  const server = await Child.start(bin, ['--port', '0'], /\n/);
  const url = `${/http:\S+/.exec(server.printed)![0]}r4-03/`;
  const { headers } = await fetch(url, { headers: { 'accept-encoding': 'gzip' } });
  expect(headers.get('content-encoding')).toBe('gzip');
  const markdown = await fetch(`${url}index.md`, { headers: { 'accept-encoding': 'br, gzip' } });
  expect(markdown.headers.get('content-encoding')).toBe('gzip');
  const lab = readdirSync('dist/_astro').find((name) => /^lab-worker\..+\.js$/.test(name));
  const script = await fetch(new URL(`/_astro/${lab}`, url), { headers: { 'accept-encoding': 'br, gzip' } });
  expect(script.headers.get('content-encoding')).toBe('gzip');
  expect(await script.text()).toBe(readFileSync(`dist/_astro/${lab}`, 'utf8'));
  await page.goto(url);
  const figure = page.locator('figure[data-figure]').first();
  await wake(figure);
  const commandLog = figure.locator('[data-wire]');
  const before = await commandLog.textContent();
  await figure.locator('[data-main]').click();
  await expect(commandLog).not.toHaveText(before!);
  await server.stop();
});

test('serves the simulator, and reports a busy port', async () => {
  const server = await Child.start(bin, ['sim', '--port', '0'], /\n/);
  const port = /:(\d+)/.exec(server.printed)![1]!;
  const client = new Redis(Number(port), '127.0.0.1');
  await client.zadd('jobs', 2, 'second', 1, 'first');
  expect(await client.eval('return redis.call("ZPOPMIN", KEYS[1])', 1, 'jobs')).toEqual(['first', '1']);
  client.disconnect();
  expect(run('--port', port)).toMatchObject({ status: 1, stderr: expect.stringMatching(/is busy.*--port/) });
  await server.stop();
});

test('prints its help and version', () => {
  expect(run('--help')).toMatchObject({ status: 0, stdout: expect.stringContaining('Usage: time-delay-priority') });
  expect(run('--version')).toMatchObject({ status: 0, stdout: `${manifest.version}\n` });
});

for (const [args, message] of Object.entries({
  simulate: 'Unknown command "simulate"',
  '--prot 1': 'Unknown option "--prot"',
  'sim 7000': 'Unexpected argument "7000"',
  '--port': '--port needs a number',
  '--port=': '--port needs a number',
  '--port -1': '--port -1 is not a valid port',
  'sim --port 65536': '--port 65536 is not a valid port',
})) {
  test(`rejects "${args}"`, () => {
    expect(run(...args.split(' '))).toMatchObject({ status: 1, stdout: '', stderr: expect.stringContaining(message) });
  });
}
