// @ts-check
import { fileURLToPath } from 'node:url';
import { build } from 'vite';

/**
 * Compiles the command line and the simulator into one `cli.js` with no dependencies.
 * @param {string} outDir emptied first
 */
export async function bundleCli(outDir) {
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    // See scripts/build/vite.mjs.
    resolve: { preserveSymlinks: true },
    ssr: { noExternal: true },
    build: { ssr: fileURLToPath(new URL('cli.ts', import.meta.url)), target: 'node26', outDir, emptyOutDir: true },
  });
}
