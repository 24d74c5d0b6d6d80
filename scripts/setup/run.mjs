// @ts-check
/**
 * `node scripts/setup/run.mjs [--with=PROGRAM …] SCRIPT [ARG …]`: installs what is missing, then runs a script.
 * Everything imported here must load without any packages, and on an older Node, so that the version check is reached.
 */
import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { fileURLToPath } from 'node:url';
import { endWithNpm, exitWith } from '../cli.mjs';
import { ensureProgram } from './install.mjs';
import { ensurePackages } from './packages.mjs';

if (Number.parseInt(process.versions.node, 10) < 26)
  exitWith({ message: `Node 26 or newer is required; this is ${process.version}.` });

const args = process.argv.slice(2);
const scriptIndex = args.findIndex((arg) => !arg.startsWith('--with='));
if (scriptIndex < 0) exitWith({ message: 'Usage: run.mjs [--with=PROGRAM …] SCRIPT [ARG …]' });

endWithNpm();
process.chdir(fileURLToPath(new URL('../..', import.meta.url)));
ensurePackages();
try {
  for (const flag of args.slice(0, scriptIndex))
    ensureProgram(/** @type {import('./programs.mjs').Program} */ (flag.slice('--with='.length)));
} catch (error) {
  exitWith(/** @type {Error} */ (error));
}

const child = spawn(process.execPath, args.slice(scriptIndex), { stdio: 'inherit' });
child.on('error', exitWith);
child.on('exit', (code, signal) => process.exit(signal ? 128 + constants.signals[signal] : code));
process.on('exit', () => child.kill());
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) process.on(signal, () => child.kill(signal));
