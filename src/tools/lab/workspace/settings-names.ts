import { isEnvFile, type ProgramFile } from '#engine/runtime/index.ts';

/** What a browser or a file manager adds to the name of a second copy. */
const COPY_SUFFIX = / ?\((?:\d+|copy)\)| (?:- )?copy(?: \d+)?/gi;

/**
 * Renames opened files such as `env`, `.env copy` and `.dev.vars`, so that they are read and shared as settings. A
 * browser drops the leading dot from a download. A file never takes the name of another.
 */
export function nameSettingsFiles(files: readonly ProgramFile[]): ProgramFile[] {
  const taken = new Set(files.map(({ name }) => name));
  return files.map((file) => {
    const wanted = file.name.replaceAll(COPY_SUFFIX, '').replace(/^\.?(?:env|dev\.vars)/i, '.env');
    if (wanted === file.name || !isEnvFile({ ...file, name: wanted })) return file;
    // A name such as `env.test` already holds settings, and may be the one that the code asks for.
    if (isEnvFile(file) && (taken.has(wanted) || !files.some(({ source }) => source.includes(wanted)))) return file;
    let name = wanted;
    for (let copy = 2; taken.has(name); copy += 1) name = `${wanted}.${copy}`;
    taken.add(name);
    return { ...file, name };
  });
}
