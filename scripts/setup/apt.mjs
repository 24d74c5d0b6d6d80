// @ts-check
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { log } from '../cli.mjs';
import { onPath } from './path.mjs';
import { TOOLCHAIN } from './toolchain.mjs';

/**
 * Installs a program with apt, if that is possible without a password. Failures are logged, not thrown.
 * @param {import('./programs.mjs').Program} program
 */
export function installFromApt(program) {
  const sudo = process.getuid?.() === 0 ? '' : 'sudo -n ';
  if (!onPath('apt-get') || (sudo && spawnSync('sudo', ['-n', 'true']).status !== 0)) return;
  // Ubuntu ships these browsers only as snaps.
  const isUbuntu = existsSync('/etc/os-release') && /^ID=ubuntu$/m.test(readFileSync('/etc/os-release', 'utf8'));
  if (isUbuntu && ['chromium', 'firefox-esr'].includes(program)) return;

  log(`Installing ${program} with apt …`);
  const cwd = join(TOOLCHAIN, 'apt');
  mkdirSync(cwd, { recursive: true });
  const install = `${sudo}apt-get install -y --no-install-recommends`;
  /** @type {Record<string, string>} */
  const commands = {
    chromium: `${install} chromium-headless-shell || ${install} chromium`,
    // Installing the nginx or redis-server package would start a system service.
    nginx:
      'apt-get download nginx && dpkg-deb -x nginx_*.deb . && rm nginx_*.deb && (usr/sbin/nginx -v || ! rm -r usr)',
    'redis-server': `${install} redis-tools`,
  };
  const command = `${sudo}apt-get update && (${commands[program] ?? `${install} ${program}`})`;
  const { status, stderr } = spawnSync(command, { cwd, shell: true, encoding: 'utf8', maxBuffer: 1e8 });
  if (status !== 0) log(stderr);
  else if (program === 'redis-server') {
    // Debian's redis-server is this same symlink: the binary picks its role from its name.
    rmSync(join(cwd, program), { force: true });
    symlinkSync('/usr/bin/redis-check-rdb', join(cwd, program));
  }
}
