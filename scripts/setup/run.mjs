// @ts-check
/**
 * `node scripts/setup/run.mjs [--with=PROGRAM …] SCRIPT [ARG …]`: installs what is missing, then runs a script on a recent
 * Node. Everything imported here must work on Node 20 without any packages.
 */
import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { delimiter, dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { endWithNpm, exitWith } from '../cli.mjs';
import { ensureProgram } from './install.mjs';
import { ensureNode } from './node.mjs';
import { ensurePackages } from './packages.mjs';

if (process.versions.node.localeCompare('20.19.0', 'en', { numeric: true }) < 0)
  exitWith({ message: `Node 20.19 or newer is required; this is ${process.version}.` });

const args = process.argv.slice(2);
const scriptIndex = args.findIndex((arg) => !arg.startsWith('--with='));
if (scriptIndex < 0) exitWith({ message: 'Usage: run.mjs [--with=PROGRAM …] SCRIPT [ARG …]' });

endWithNpm();
process.chdir(fileURLToPath(new URL('../..', import.meta.url)));
ensurePackages();
const node = ensureNode();
if (node !== process.execPath) process.env.PATH = `${dirname(node)}${delimiter}${process.env.PATH}`;
try {
  for (const flag of args.slice(0, scriptIndex))
    ensureProgram(/** @type {import('./programs.mjs').Program} */ (flag.slice('--with='.length)));
} catch (error) {
  exitWith(/** @type {Error} */ (error));
}

const child = spawn(node, args.slice(scriptIndex), { stdio: 'inherit' });
child.on('error', exitWith);
child.on('exit', (code, signal) => process.exit(signal ? 128 + constants.signals[signal] : code));
process.on('exit', () => child.kill());
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM'])) process.on(signal, () => child.kill(signal));
