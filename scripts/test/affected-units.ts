/** Vitest follows imports. These rules add the tests that read or run a file without importing it. */
import { existsSync, globSync, readFileSync } from 'node:fs';

const SLOW = '*.slow.test.ts';

/** Lists the slow tests, and the modules that they may use, which read files from a top-level folder. */
function findReaders(folder: string): string[] {
  const path = new RegExp(`['\`/]${folder}['/]`);
  return globSync('{src,tests}/**/*.ts').filter((file) => {
    const source = readFileSync(file, 'utf8');
    return source.includes("'node:fs") && path.test(source);
  });
}

function listStandIns(file: string): string[] {
  const module = /^(?:src\/(?:engine|course|practice|tools)|src|tests)\/[^/]+/.exec(file)?.[0];
  const isImportable = /\.(?:tsx?|css)$/.test(file) && existsSync(file);
  if (!module || file.endsWith('.test.ts')) return [];
  return [
    ...(isImportable ? [] : [`${module}/**/*.ts`]),
    ...(file.startsWith('src/') ? ['tests/browser-support.slow.test.ts'] : []),
    // Parts of an engine are bundled, and the simulator also runs in child processes.
    ...(file.startsWith('src/engine/') ? [`${module}/{index,execution}.ts`] : []),
    ...(/^src\/(?:lib|engine\/(?:redis|lua|testing))\//.test(file) ? [`{scripts,tests/consumers}/**/${SLOW}`] : []),
  ];
}

/** The files to give to `vitest related`: every quick test, the changed files, and whatever stands in for them. */
export function listUnitRoots(files: readonly string[]): string[] {
  const folders = ['content', 'docs', 'examples'].filter((folder) =>
    files.some((file) => file.startsWith(`${folder}/`)),
  );
  const roots = [
    ...globSync(['{src,scripts,tests,bench}/**/*.test.ts', 'examples/starter/test/*.test.js']).filter(
      (file) => !file.endsWith('.slow.test.ts'),
    ),
    ...files,
    ...globSync([...new Set(files.flatMap(listStandIns))]),
    ...folders.flatMap(findReaders),
  ];
  return [...new Set(roots)];
}
