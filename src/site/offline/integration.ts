import { createHash } from 'node:crypto';
import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { build, type Plugin } from 'vite';
// The package's entry point would also load compilers that we do not use.
import { getManifest } from 'workbox-build/build/get-manifest.js';
import { collectLabFiles } from './lab-files.ts';

const WORKER = fileURLToPath(new URL('service-worker.ts', import.meta.url));

/** Adds offline support. List it after every integration whose output should be cached. */
export function offline(plugins: Plugin[]): AstroIntegration {
  const labFiles = new Set<string>();
  return {
    name: 'offline',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => {
        updateConfig({ vite: { plugins: [collectLabFiles(labFiles)] } });
      },
      'astro:build:done': async ({ dir, logger }) => {
        const { count, size } = await makeOffline(fileURLToPath(dir), plugins, [...labFiles]);
        logger.info(`${count} files are precached: ${(size / 1e6).toFixed(1)} MB before compression.`);
      },
    },
  };
}

/** Files to precache. Social cards and the Markdown export are not needed offline. */
const PRECACHE_PATTERNS = ['**/*.html', '_astro/**', 'favicon.svg', 'search.json'];
/** Files with a hash of their content in their names. */
const HASHED = /^_astro\//;

/**
 * Writes the service worker and stamps each page with its revision.
 * @param folder the built site, before compression
 * @param plugins for the service worker's Vite build
 * @param labFiles cached only for readers who have used the lab
 * @returns the number of precached files and their size in bytes
 * @throws {Error} if a file cannot be precached, or one of the lab's files is missing
 */
export async function makeOffline(
  folder: string,
  plugins: Plugin[] = [],
  labFiles: readonly string[] = [],
): Promise<{ count: number; size: number }> {
  // The other files are found by searching the folder, so only these can be missing.
  const missing = labFiles.filter((file) => !existsSync(join(folder, file)));
  if (missing.length > 0)
    throw new Error(`The service worker lists files that are not in the build: ${missing.join(', ')}`);
  const pages = globSync('**/*.html', { cwd: folder }).map((page) => join(folder, page));
  for (const page of pages) markRevision(page);
  const { manifestEntries, count, size, warnings } = await getManifest({
    globDirectory: folder,
    globPatterns: PRECACHE_PATTERNS,
    globIgnores: [...findUnlinkedEmbeds(folder, pages), ...labFiles],
    maximumFileSizeToCacheInBytes: Number.MAX_SAFE_INTEGER,
    dontCacheBustURLsMatching: HASHED,
    manifestTransforms: [(entries) => ({ manifest: entries.map((entry) => ({ ...entry, url: urlOf(entry.url) })) })],
  });
  if (warnings.length > 0) throw new Error(warnings.join('\n'));
  await build({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    plugins,
    define: {
      FILES: JSON.stringify(manifestEntries),
      LAB_FILES: JSON.stringify(labFiles),
      'process.env.NODE_ENV': '"production"',
    },
    build: {
      outDir: folder,
      emptyOutDir: false,
      rolldownOptions: { input: WORKER, output: { format: 'iife', entryFileNames: 'service-worker.js' } },
    },
  });
  return { count, size };
}

/** The embedded figures that no page links to, as `/teach/` does. Only other sites show these. */
function findUnlinkedEmbeds(folder: string, pages: readonly string[]): string[] {
  const links = pages.flatMap((page) => [...readFileSync(page, 'utf8').matchAll(/<a href="[^"]*\/(embed\/[^"?#]+)/g)]);
  const linked = new Set(links.map(([, url]) => url));
  const embeds = globSync('embed/**/*.html', { cwd: folder }).map((file) => file.replaceAll(sep, '/'));
  return embeds.filter((file) => !linked.has(urlOf(file)));
}

/** An open page compares revisions to detect an update. */
function markRevision(file: string): void {
  const html = readFileSync(file, 'utf8');
  const revision = createHash('sha256').update(html).digest('base64url').slice(0, 8);
  writeFileSync(file, html.replace('<html ', `<html data-revision="${revision}" `));
}

/** A file's URL relative to the worker: `r4/` for `r4/index.html`. */
function urlOf(file: string): string {
  return file.replace(/(^|\/)index\.html$/, '$1') || './';
}
