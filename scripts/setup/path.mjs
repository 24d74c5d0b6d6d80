// @ts-check
import { accessSync, constants, statSync } from 'node:fs';
import { basename, delimiter, resolve } from 'node:path';

/**
 * Resolves a command as a shell would, including PATHEXT on Windows. A name with a directory bypasses PATH.
 * @param {string} name
 * @param {NodeJS.Platform} platform
 * @returns {string | undefined}
 */
export function resolveCommand(name, platform) {
  const folders = basename(name) === name ? (process.env.PATH ?? '').split(delimiter).filter(Boolean) : ['.'];
  const extensions = platform === 'win32' ? (process.env.PATHEXT ?? '.COM;.EXE;.BAT;.CMD').split(';') : [''];
  const hasExtension = extensions.some(
    (extension) => extension && name.toLowerCase().endsWith(extension.toLowerCase()),
  );
  const files = hasExtension ? [name] : extensions.map((extension) => name + extension);
  return folders.flatMap((folder) => files.map((file) => resolve(folder, file))).find(isExecutable);
}

/** @param {string} name a command to resolve on this system */
export function onPath(name) {
  return resolveCommand(name, process.platform);
}

/** @param {string} path */
function isExecutable(path) {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
