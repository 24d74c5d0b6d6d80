/** Writes a `.br` and a `.gz` beside each text file of the built site, for the server to send. */
import { once } from 'node:events';
import { globSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { Worker } from 'node:worker_threads';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { AstroIntegration } from 'astro';
import type { Plugin } from 'vite';

/** Maps a file's text to its Brotli output at the highest level. */
type Precompressed = ReadonlyMap<string, Uint8Array>;

/** The scripts and styles that pages load. Their weight has a budget, so they always get the highest level. */
const PAGE_ASSET = /^_astro[\\/](?!.*worker)/;
/** Much faster than the highest level, for slightly larger files. */
const FAST = { params: { [constants.BROTLI_PARAM_QUALITY]: 5 } };

const brotli = promisify(brotliCompress);
const gzipped = promisify(gzip);

/** @param isBest use the highest level for every file, as a deployed or packed site should */
export async function compress(folder: string, isBest = false, known: Precompressed = new Map()): Promise<void> {
  const files = globSync('**/*.{html,css,js,json,svg,xml,txt,md}', { cwd: folder });
  // zlib works in Node's thread pool, which is what bounds how many run at a time.
  await Promise.all(
    files.map(async (name) => {
      const path = join(folder, name);
      const text = await readFile(path, 'utf8');
      const options = isBest || PAGE_ASSET.test(name) ? {} : FAST;
      await writeFile(`${path}.br`, known.get(text) ?? (await brotli(text, options)));
      await writeFile(`${path}.gz`, await gzipped(text));
    }),
  );
}

/**
 * List this integration last.
 * @param level the `COMPRESSION` variable
 * @throws {Error} if the level is unknown
 */
export function compression(level = 'fast'): AstroIntegration {
  if (!['fast', 'best', 'none'].includes(level)) throw new Error(`COMPRESSION=${level} must be fast, best or none.`);
  if (level === 'none') return { name: 'compression', hooks: {} };
  let precompressed: Promise<Precompressed[]> | undefined;
  // Rendering the pages uses one core, so the scripts are compressed on another meanwhile.
  const plugin: Plugin = {
    name: 'precompress-scripts',
    applyToEnvironment: ({ name }) => name === 'client',
    writeBundle(_options, bundle) {
      const workerData = Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? [file.code] : []));
      precompressed = once(new Worker('./scripts/build/compress-worker.ts', { workerData }), 'message');
    },
  };
  return {
    name: 'compression',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => void updateConfig({ vite: { plugins: [plugin] } }),
      'astro:build:done': async ({ dir }) => compress(fileURLToPath(dir), level === 'best', (await precompressed)?.[0]),
    },
  };
}
