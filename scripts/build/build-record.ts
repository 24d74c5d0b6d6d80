/** Records what `dist/` was built from, so that `npm start` can skip a build that would change nothing. */
import { createHash } from 'node:crypto';
import { existsSync, globSync, readdirSync, readFileSync, statSync, writeFileSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import { VERSION } from '#site/build/version.ts';

const RECORD = '.astro/built.json';

/** Everything that a build reads. npm rewrites its own copy of the lockfile whenever it changes a package. */
const SOURCES = [
  '{src,content,public,examples,scripts}',
  '*.config.*',
  'tsconfig*.json',
  'package{,-lock}.json',
  'node_modules/.package-lock.json',
  '.env*',
  'LICENSE',
];
const VARIABLES = ['BASE_PATH', 'SITE_URL', 'REPOSITORY_URL', 'COMPRESSION', 'NODE_ENV'];

/** A digest of the project's sources and settings, and one of the times at which the sources were saved. */
export interface Inputs {
  readonly content: string;
  readonly saved: string;
}

interface File {
  readonly path: string;
  readonly stats: Stats;
}

/** Reads the inputs of a build of the project in `root`. */
export function readInputs(root: string, env: NodeJS.ProcessEnv): Inputs {
  const files = listFiles(root, globSync(SOURCES, { cwd: root }));
  const settings = [VERSION, process.version, ...VARIABLES.map((name) => env[name] ?? '')];
  return {
    content: digest([...settings, ...files.flatMap(({ path }) => [path, readFileSync(join(root, path))])]),
    saved: digestStats(files),
  };
}

/**
 * Records that `dist/` was built from these inputs. If a file was saved since they were read, the build may have seen
 * either version, so the record matches nothing.
 */
export function recordBuild(root: string, env: NodeJS.ProcessEnv, inputs: Inputs): void {
  const isCertain = readInputs(root, env).saved === inputs.saved;
  writeFileSync(join(root, RECORD), isCertain ? describeBuild(root, inputs) : '');
}

/** Whether `dist/` is exactly what a finished build made from today's sources and settings. */
export function isBuildCurrent(root: string, env: NodeJS.ProcessEnv): boolean {
  const record = join(root, RECORD);
  return existsSync(record) && readFileSync(record, 'utf8') === describeBuild(root, readInputs(root, env));
}

const describeBuild = (root: string, { content }: Inputs): string =>
  JSON.stringify({ inputs: content, output: digestStats(listFiles(root, ['dist'])) });

/** The files at or under these paths, in a fixed order. A missing path, such as a broken link, is skipped. */
function listFiles(root: string, paths: readonly string[]): File[] {
  return paths.toSorted().flatMap((path) => {
    const stats = statSync(join(root, path), { throwIfNoEntry: false });
    if (!stats?.isDirectory()) return stats?.isFile() ? [{ path, stats }] : [];
    const names = readdirSync(join(root, path)).filter((name) => name !== 'node_modules');
    return listFiles(
      root,
      names.map((name) => join(path, name)),
    );
  });
}

const digestStats = (files: readonly File[]): string =>
  digest(files.map(({ path, stats }) => `${path} ${stats.size} ${stats.mtimeMs}`));

function digest(parts: readonly (string | Buffer)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${part.length}:`).update(part);
  return hash.digest('base64url');
}
