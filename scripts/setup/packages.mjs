// @ts-check
import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { exitWith, log, needWritable } from '../cli.mjs';

/** Runs `npm ci` if the packages are missing or older than the lock file. Exits on failure. */
export function ensurePackages() {
  // npm writes this file last, so an interrupted install does not count.
  const installedAt = modifiedAt('node_modules/.package-lock.json');
  if (installedAt > 0 && installedAt >= modifiedAt('package-lock.json')) return;

  needWritable('node_modules', 'npm installs the packages there.');
  const cache = process.env.npm_config_cache;
  if (cache) needWritable(cache, 'Set npm_config_cache to a writable folder.');
  log('Installing the npm packages …');
  const flags = '--include=dev --include=optional --no-global --no-dry-run --ignore-scripts --loglevel=error';
  const { status } = spawnSync(`npm ci ${flags}`, { shell: true, stdio: ['ignore', 2, 2] });
  if (status !== 0) exitWith({ message: 'The npm packages could not be installed.' });
}

/** @param {string} path */
function modifiedAt(path) {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
