import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { virtualModules } from './src/site/build/virtual-modules.ts';

/** Set by `npm test`, which adds up the results of its steps. */
const report = process.env.VITEST_JSON_OUTPUT_FILE;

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
    include: [
      'src/**/*.test.ts',
      '{scripts,tests}/**/*.test.ts',
      'bench/**/*.test.ts',
      'examples/starter/test/*.test.js',
    ],
    setupFiles: ['tests/helpers/seed.ts'],
    // Most files run faster than a process starts, so they share one. A test must restore any shared object it mocks.
    isolate: false,
    // The default leaves one core free, which means a single worker on a two-core machine.
    maxWorkers: '100%',
    // Generous, because tests wait for real servers on machines that may be busy.
    testTimeout: 60_000,
    hookTimeout: 60_000,
    ...(report && { reporters: ['default', ['json', { outputFile: report }]] }),
  },
});
