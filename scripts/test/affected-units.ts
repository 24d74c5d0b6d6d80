/** Vitest follows imports. These rules add the tests that read or run a file without importing it. */
import { existsSync, globSync, readFileSync } from 'node:fs';

const SLOW = '*.slow.test.ts';

/** The folders whose files some tests read as text. */
const READ_FOLDER = /^(?:content|docs|examples|src\/engine\/[\w-]+)(?=\/)/;

/** Lists the tests and modules that read files from any of these folders. */
function findReaders(folders: readonly string[]): string[] {
  if (folders.length === 0) return [];
  const path = new RegExp(`['\`/](?:${folders.join('|')})['/]`);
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
  const folders = new Set(files.flatMap((file) => READ_FOLDER.exec(file) ?? []));
  const roots = [
    ...globSync(['{src,scripts,tests,bench}/**/*.test.ts', 'examples/starter/test/*.test.js']).filter(
      (file) => !file.endsWith('.slow.test.ts'),
    ),
    ...files,
    ...globSync([...new Set(files.flatMap(listStandIns))]),
    ...findReaders([...folders]),
  ];
  return [...new Set(roots)];
}
