/** Writes the licences of the third-party code and fonts in a build to one text file. */
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AstroIntegration } from 'astro';
import type { Plugin } from 'vite';
import { bundleLibraries } from '#site/build/bundle-libraries.ts';

const OUTPUT = 'third-party-licences.txt';
const FONTS = 'src/site/fonts';
const LICENCE_FILE = /^(?:licen[cs]e|copying|notice|ofl)/i;
const RULE = '='.repeat(80);

/** Packages that reach the site without the bundler, as inline scripts, generated assets or quoted source. */
const COPIED_PACKAGES = [
  'astro',
  '@astrojs/starlight',
  '@expressive-code/core',
  '@expressive-code/plugin-frames',
  '@expressive-code/plugin-text-markers',
  'bullmq',
];

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
}

/**
 * The integration covers Astro's page and worker bundles. Give `plugin` to any separate Vite build, and list the
 * integration after the one that runs it.
 */
export function licenceNotices(): { integration: AstroIntegration; plugin: Plugin } {
  const packages = new Set(COPIED_PACKAGES.map((name) => join('node_modules', name)));
  const plugin = collectPackages(packages);
  const integration: AstroIntegration = {
    name: 'licence-notices',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => {
        updateConfig({ vite: { plugins: [plugin], worker: { plugins: () => [collectPackages(packages)] } } });
      },
      'astro:build:done': ({ dir }) =>
        writeFileSync(new URL(OUTPUT, dir), renderNotices([...packages, ...bundleLibraries().packages], FONTS)),
    },
  };
  return { integration, plugin };
}

/** A Vite plugin that adds the folder of every package bundled for the browser to `packages`. */
export function collectPackages(packages: Set<string>): Plugin {
  return {
    name: 'collect-packages',
    renderChunk(_code, { moduleIds }) {
      // The server bundle only renders pages, but the styles it imports are published.
      const isServer = this.environment.config.consumer === 'server';
      for (const id of moduleIds) {
        if (id.startsWith('\0') || (isServer && !/\.css(?:$|\?)/.test(id))) continue;
        const folder = /^[^?]*\/node_modules\/(?:@[^/]+\/)?[^./][^/]*/.exec(id.replaceAll('\\', '/'))?.[0];
        if (folder) packages.add(folder);
      }
    },
  };
}

/**
 * The notices for a list of package folders and a folder of fonts.
 * @throws {Error} if a package neither declares nor includes a licence
 */
export function renderNotices(packages: Iterable<string>, fonts: string): string {
  const sections = [
    ...new Set(Array.from(packages, packageNotice).toSorted()),
    ...readLicences(fonts).map(({ file, text }) => section(`Font: ${file}`, text)),
  ];
  return ['This site includes the following third-party software and fonts.\n', ...sections].join('\n');
}

function packageNotice(folder: string): string {
  const { name, version, license, author } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')) as Manifest;
  const title = `${name} ${version}`;
  const licences = readLicences(folder);
  if (licences.length > 0) return section(title, licences.map(({ text }) => text).join('\n\n'));
  if (!license) throw new Error(`${title} is bundled into the site but has no licence.`);
  const owner = (typeof author === 'object' ? author.name : author) ?? 'its authors';
  return section(title, `Published by ${owner} under the ${license} licence. The package includes no licence file.`);
}

function readLicences(folder: string): { file: string; text: string }[] {
  // LICENSE may be a folder.
  return globSync(['*', 'LICENSE*/*'], { cwd: folder })
    .filter((file) => LICENCE_FILE.test(file) && statSync(join(folder, file)).isFile())
    .toSorted()
    .map((file) => ({ file, text: readFileSync(join(folder, file), 'utf8').trim() }));
}

function section(title: string, text: string): string {
  return `${RULE}\n${title}\n${RULE}\n\n${text}\n`;
}
