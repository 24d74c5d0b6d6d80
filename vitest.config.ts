import { globSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defaultExclude, defineConfig } from 'vitest/config';
import { parseCLI } from 'vitest/node';
import { virtualModules } from './src/site/build/virtual-modules.ts';

/** Set by `npm test`, which adds up the results of its steps. */
const report = process.env.VITEST_JSON_OUTPUT_FILE;

const TEST_FILES = ['{src,scripts,tests,bench}/**/*.test.ts', 'examples/starter/test/**/*.test.js'];

/** Calls that patch globals or reset modules. `createRedis` patches Node's timers and sockets, and the others the clock. */
const PATCHES =
  /\bvi\s*\.(?:mock|doMock|resetModules|stub\w+|spyOn|useFakeTimers|setSystemTime)\(|\b(?:createRedis|startOnFakeClock|Both\.start)\(/;

const needsOwnProcess = (file: string): boolean =>
  file.startsWith('src/engine/testing/') || PATCHES.test(readFileSync(new URL(file, import.meta.url), 'utf8'));

const tests = globSync(TEST_FILES, { cwd: import.meta.dirname }).map((file) => file.replaceAll('\\', '/'));
const isolated = tests.filter(needsOwnProcess);
const shared = tests.filter((file) => !isolated.includes(file));

// Vitest does not pass `--exclude` on to projects.
const exclude = [...defaultExclude, ...(parseCLI(['vitest', ...process.argv.slice(2)]).options.exclude ?? [])];

export default defineConfig({
  plugins: [virtualModules],
  // See scripts/build/vite.mjs.
  resolve: {
    preserveSymlinks: true,
    // The starter installs the packed package. Here it runs on the source.
    alias: { '@time-delay-priority/testing': fileURLToPath(new URL('src/engine/testing/index.ts', import.meta.url)) },
  },
  test: {
    environment: 'node',
    setupFiles: ['tests/helpers/seed.ts', 'tests/helpers/leak-guard.ts'],
    projects: [
      // Most files run faster than a process starts, so they share one.
      { extends: true, test: { name: 'shared', include: shared, exclude, isolate: false } },
      { extends: true, test: { name: 'isolated', include: isolated, exclude, isolate: true } },
    ],
    // The default leaves one core free, which means a single worker on a two-core machine.
    maxWorkers: '100%',
    // Generous, because tests wait for real servers on machines that may be busy.
    testTimeout: 60_000,
    hookTimeout: 60_000,
    ...(report && { reporters: ['default', ['json', { outputFile: report }]] }),
  },
});
