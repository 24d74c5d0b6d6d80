/** Build-time only: provides `virtual:lab-libraries`. */
import { builtinModules } from 'node:module';
import { buildSync } from 'esbuild';

const ENTRY = `module.exports = {
  bullmq: require('bullmq/dist/esm/index.js'),
  scripts: require('bullmq/dist/esm/scripts/index.js'),
  ioredis: require('ioredis'),
};`;
const OTHER_BACKENDS = ['*/postgres', 'redis', '@valkey/valkey-glide'];

export interface LibraryBundle {
  /** A CommonJS module. Node's globals and built-in modules are left for each simulated process to supply. */
  readonly source: string;
  /** The folders of the bundled packages, for licence notices. */
  readonly packages: readonly string[];
}

let cached: LibraryBundle | undefined;

/** Bundles the installed bullmq and ioredis. */
export const bundleLibraries = (): LibraryBundle => (cached ??= buildLibraries({ minify: true }));

/** Bundles them afresh. Without `minify`, variables keep their names, so a test can follow them. */
export function buildLibraries({ minify }: { readonly minify: boolean }): LibraryBundle {
  const { outputFiles, metafile } = buildSync({
    stdin: { contents: ENTRY, resolveDir: process.cwd() },
    absWorkingDir: process.cwd(),
    preserveSymlinks: true,
    bundle: true,
    format: 'cjs',
    target: 'es2022',
    minify,
    // Class names appear in errors and console output.
    keepNames: true,
    // ioredis's logger looks for this. The lab's worker has none, and Node warns when it is read.
    define: { localStorage: 'undefined' },
    alias: { stream: 'readable-stream', 'node:stream': 'readable-stream' },
    external: ['node:*', ...builtinModules.filter((name) => name !== 'string_decoder'), ...OTHER_BACKENDS],
    metafile: true,
    write: false,
    logLevel: 'error',
  });
  const folders = Object.keys(metafile.inputs).flatMap(
    (path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? [],
  );
  return { source: outputFiles[0]!.text, packages: [...new Set(folders)] };
}
