import { createHash } from 'node:crypto';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { build, type Plugin } from 'vite';
// The face of the package brings compilers with it that nobody needs here.
import { getManifest } from 'workbox-build/build/get-manifest.js';

const WORKER = fileURLToPath(new URL('service-worker.ts', import.meta.url));

/** Makes the site readable offline. List it after every integration whose output should be cached. */
export function offline(plugins: Plugin[]): AstroIntegration {
  return {
    name: 'offline',
    hooks: {
      'astro:build:done': async ({ dir, logger }) => {
        const { count, size } = await makeOffline(fileURLToPath(dir), plugins);
        logger.info(`${count} files are kept by a reader's browser: ${(size / 1e6).toFixed(1)} MB before compression.`);
      },
    },
  };
}

/** What the whole course needs to be read, searched and worked. Pictures and texts for other sites and machines are not of it. */
const COURSE = [
  '**/*.html',
  '_astro/**',
  'favicon.svg',
  'pagefind/{pagefind,pagefind-worker}.js',
  'pagefind/{pagefind-entry.json,*.pf_meta,wasm.en.pagefind}',
  'pagefind/{index,fragment}/**',
];
/** Files with a hash of their content in their names. */
const HASHED = /^_astro\/|\.pf_(?:meta|index|fragment)$/;

/**
 * Makes a built site readable offline: writes its service worker, and into every page which revision of it this is.
 * @param folder the site, not yet compressed
 * @param plugins for the service worker's Vite build
 * @returns what a reader's browser will keep
 * @throws {Error} when a file cannot be kept
 */
export async function makeOffline(folder: string, plugins: Plugin[] = []): Promise<{ count: number; size: number }> {
  for (const page of globSync('**/*.html', { cwd: folder })) markRevision(join(folder, page));
  const { manifestEntries, count, size, warnings } = await getManifest({
    globDirectory: folder,
    globPatterns: COURSE,
    globIgnores: ['embed/**'],
    maximumFileSizeToCacheInBytes: Number.MAX_SAFE_INTEGER,
    dontCacheBustURLsMatching: HASHED,
    manifestTransforms: [
      (entries) => ({ manifest: entries.map((entry) => ({ ...entry, url: addressOf(entry.url) })) }),
    ],
  });
  if (warnings.length > 0) throw new Error(warnings.join('\n'));
  await build({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins,
    define: { FILES: JSON.stringify(manifestEntries), 'process.env.NODE_ENV': '"production"' },
    build: {
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: { input: WORKER, output: { format: 'iife', entryFileNames: 'service-worker.js' } },
    },
  });
  return { count, size };
}

/** A page that is open asks by this whether there is a newer one. */
function markRevision(file: string): void {
  const html = readFileSync(file, 'utf8');
  const revision = createHash('sha256').update(html).digest('base64url').slice(0, 8);
  writeFileSync(file, html.replace('<html ', `<html data-revision="${revision}" `));
}

/** As readers ask for it, relative to the worker: `r4/` and not `r4/index.html`. */
function addressOf(file: string): string {
  return file.replace(/(^|\/)index\.html$/, '$1') || './';
}
