/**
 * `node scripts/build/vite.mjs scripts/build/astro.ts COMMAND`: Astro's own command line, without its telemetry.
 *
 * Builds and checks hold a lock, because they share files in `.astro/` and `node_modules/.astro/`.
 * A build replaces `dist/` only once it is complete, unless it is given an `--outDir`.
 */
import { globSync, mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { cli } from '../../node_modules/astro/dist/cli/index.js';
import { readDeployment } from '#site/build/deployment.ts';
import { endWithNpm, exitWith, needWritable } from '../cli.mjs';
import { readInputs, recordBuild } from './build-record.ts';

/** Builds are staged here, on the same file system as `dist/`, so that a rename can move them. */
const STAGING = '.astro';

process.env.ASTRO_TELEMETRY_DISABLED = '1';
process.chdir(fileURLToPath(new URL('../..', import.meta.url)));
endWithNpm();
for (const folder of ['.', STAGING, 'dist', 'node_modules']) needWritable(folder, 'Astro keeps files there.');
try {
  readDeployment(process.env);
} catch (error) {
  exitWith(error as Error);
}

const command = process.argv[2];
if (command === 'build' && !process.argv.includes('--outDir')) await build();
else {
  if (command !== 'dev') await acquireLock();
  await cli(process.argv);
}

async function build(): Promise<void> {
  await acquireLock();
  // Left behind by builds that were killed.
  for (const folder of globSync(`${STAGING}/build-*`)) rmSync(folder, { recursive: true });
  const folder = mkdtempSync(`${STAGING}/build-`);
  // Astro sets some variables itself.
  const env = { ...process.env };
  const inputs = readInputs('.', env);
  await cli([...process.argv, '--outDir', `${folder}/new`]);
  mkdirSync('dist', { recursive: true });
  renameSync('dist', `${folder}/old`);
  renameSync(`${folder}/new`, 'dist');
  rmSync(folder, { recursive: true });
  // A flag such as `--base` builds a site that `npm start` would not.
  if (process.argv.length === 3) recordBuild('.', env, inputs);
}

/** Waits for any other build or check in this folder, then holds the lock until the process exits. */
async function acquireLock(): Promise<void> {
  mkdirSync(STAGING, { recursive: true });
  // Node has no file-locking API. SQLite takes an OS lock, which is released even if the process is killed.
  const lock = new DatabaseSync(`${STAGING}/lock`);
  process.once('exit', () => lock.close());
  for (let waited = false; ; waited = true) {
    try {
      lock.exec('BEGIN EXCLUSIVE');
      return;
    } catch (error) {
      if (!/locked/.test(String(error))) throw error;
    }
    if (!waited) console.log('Another build or check is running in this folder. Waiting for it to finish …');
    await sleep(200);
  }
}
