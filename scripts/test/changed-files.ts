import { spawnSync } from 'node:child_process';

export interface Change {
  /** The commit that the working tree is compared with. */
  readonly base: string;
  /** Added, edited and deleted files, whether or not they are committed. A rename gives both paths. */
  readonly files: readonly string[];
}

/**
 * Lists what has changed since the current branch left `ref`.
 * @throws {Error} if this is not a Git repository, or `ref` is not a commit that shares its history
 */
export function readChange(ref: string, cwd = '.'): Change {
  function git(...args: string[]): string {
    const { status, stdout, stderr, error } = spawnSync('git', args, { cwd, encoding: 'utf8' });
    if (status !== 0) throw new Error(`Could not list the changes since "${ref}". ${error?.message ?? stderr}`.trim());
    return stdout;
  }
  const base = git('merge-base', '--end-of-options', ref, 'HEAD').trim();
  const names =
    git('diff', '--name-only', '--no-renames', '--relative', '-z', base) +
    git('ls-files', '--others', '--exclude-standard', '-z');
  return { base, files: names.split('\0').filter(Boolean) };
}
