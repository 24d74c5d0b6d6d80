// @ts-check
/** Programs installed for this checkout only. Deleting node_modules removes them. */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { log } from '../cli.mjs';
import { onPath } from './path.mjs';

export const TOOLCHAIN = fileURLToPath(new URL('../../node_modules/.cache/toolchain', import.meta.url));

/**
 * Installs a conda-forge package if micromamba exists. Logs failures instead of throwing, since callers have a fallback.
 * @param {string} name
 * @param {string} version
 */
export function installFromConda(name, version) {
  const micromamba = onPath('micromamba');
  if (!micromamba) return;
  const prefix = join(TOOLCHAIN, name);
  log(`Installing ${name} ${version} from conda-forge into ${prefix} …`);
  rmSync(prefix, { recursive: true, force: true });
  const args = ['create', '-q', '-y', '-p', prefix, '--override-channels', '-c', 'conda-forge', `${name}=${version}`];
  if (spawnSync(micromamba, args, { stdio: ['ignore', 2, 2] }).status === 0) return;
  rmSync(prefix, { recursive: true, force: true });
  log(`micromamba could not install ${name} ${version}.`);
}
