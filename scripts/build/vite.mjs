// @ts-check
/**
 * `node scripts/build/vite.mjs PROGRAM …`: runs a program that is built on Vite, given as a path in this project.
 *
 * Vite treats `#`, `?`, `*` and `%` in a path as URL or glob syntax. If the project's path contains one, the program
 * is run through a temporary symlink.
 */
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { endWithNpm } from '../cli.mjs';

const [program = '', ...args] = process.argv.slice(2);
const root = fileURLToPath(new URL('../..', import.meta.url)).slice(0, -1);
/** Without these flags, Node resolves the symlink back to the real path. */
const SYMLINK_FLAGS = ['--preserve-symlinks', '--preserve-symlinks-main'];

if (/[#?*%]/.test(root)) {
  endWithNpm();
  const folder = mkdtempSync(join(tmpdir(), 'link-'));
  process.on('exit', () => rmSync(folder, { recursive: true }));
  const link = join(folder, 'root');
  symlinkSync(root, link, 'junction');
  const nodeArgs = [...SYMLINK_FLAGS, join(link, 'scripts/build/vite.mjs'), program, ...args];
  spawn(process.execPath, nodeArgs, { stdio: 'inherit' }).on('exit', (code) => process.exit(code ?? 1));
} else {
  // The operating system reports the real path as the working directory.
  if (process.execArgv.includes('--preserve-symlinks')) process.cwd = () => root;
  process.argv.splice(1, 2, join(root, program));
  await import(`../../${program}`);
}
