// @ts-check
import { installFromApt } from './apt.mjs';
import { CONDA_REDIS, findProgram, onPath } from './programs.mjs';
import { installFromConda } from './toolchain.mjs';

/** @typedef {import('./programs.mjs').Program} Program */

/** @type {Partial<Record<Program, string>>} */
const ADVICE = {
  chromium: 'Run `npx playwright install --with-deps chromium`, or set CHROMIUM.',
  'redis-server':
    'Install micromamba or Redis (`brew install redis` on macOS; use WSL on Windows), or set REDIS_SERVER.',
};

/**
 * Returns a program's path, installing it if necessary, or undefined if it is unavailable.
 * @param {Program} program
 */
export function tryInstall(program) {
  if (program === 'redis-server' && !process.env.REDIS_SERVER && !onPath(CONDA_REDIS)) installFromConda(program, '7.2');
  const found = findProgram(program);
  if (found) return found;
  installFromApt(program);
  return findProgram(program);
}

/**
 * Like {@link tryInstall}, but throws with installation advice if the program is unavailable.
 * @param {Program} program
 */
export function ensureProgram(program) {
  const path = tryInstall(program);
  if (!path) throw new Error(`${program} is not installed. ${ADVICE[program] ?? ''}`);
  return path;
}
