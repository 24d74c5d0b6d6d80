// @ts-check
import { spawnSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { exitWith, log } from '../cli.mjs';
import { TOOLCHAIN, installFromConda } from './toolchain.mjs';

const isWindows = process.platform === 'win32';

/** @param {string} version */
const parseVersion = (version) => version.replace('v', '').split('.').map(Number);

/**
 * Whether every locked package supports this Node. undici needs 22.19, and Vitest excludes 23 and 25.
 * @param {string} version
 */
export function isSupported(version) {
  const [major = 0, minor = 0] = parseVersion(version);
  return major >= 26 || major === 24 || (major === 22 && minor >= 19);
}

/**
 * Whether this Node can build the site, even if Vitest excludes it. The build passes globs to `exclude`, which needs 23.7.
 * @param {string} version
 */
export function canBuildWith(version) {
  const [major = 0, minor = 0] = parseVersion(version);
  return isSupported(version) || major === 25 || (major === 23 && minor >= 7);
}

/** Returns the path of a Node that can build the project, installing one if necessary. Exits if none is available. */
export function ensureNode() {
  if (isSupported(process.version)) return process.execPath;
  const target = `${isWindows ? 'win' : process.platform}-${process.arch}`;
  const name = target === 'darwin-arm64' ? `node-bin-${target}` : `node-${target}`;
  const cwd = join(TOOLCHAIN, 'node-npm');
  const fromConda = join(TOOLCHAIN, 'nodejs', isWindows ? 'node.exe' : 'bin/node');
  const fromNpm = join(cwd, 'node_modules', name, isWindows ? 'bin/node.exe' : 'bin/node');
  const installed = [fromConda, fromNpm].find(isUsable);
  if (installed) return installed;

  log(`The build and test tools support Node 22 (from 22.19), 24, and 26 or newer; this is ${process.version}.`);
  installFromConda('nodejs', '24');
  if (isUsable(fromConda)) return fromConda;
  if (canBuildWith(process.version)) {
    log('Continuing with this version, which can build the site. If tests fail, try Node 24.');
    return process.execPath;
  }

  if (['linux-x64', 'linux-arm64', 'darwin-x64', 'darwin-arm64', 'win-x64'].includes(target)) {
    log(`Installing ${name}, a third-party npm package of Node, as a last resort. Upgrade Node to avoid this.`);
    mkdirSync(cwd, { recursive: true });
    // An enclosing `npm install --global` or `npm pack --dry-run` passes its flags down through the environment.
    const flags = '--prefix . --no-global --no-dry-run --no-save --no-audit --ignore-scripts --loglevel=error';
    // This version must exist for each target above, and not every release is published for all of them.
    spawnSync(`npm install ${flags} ${name}@24.18.1`, { cwd, shell: true, stdio: ['ignore', 2, 2] });
    if (isUsable(fromNpm)) return fromNpm;
  }
  return exitWith({ message: 'Could not install a newer Node. Install Node 24 and try again.' });
}

/** @param {string} node */
function isUsable(node) {
  return isSupported(spawnSync(node, ['--version'], { encoding: 'utf8' }).stdout ?? '');
}
