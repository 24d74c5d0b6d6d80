// @ts-check
import { satteri } from '@astrojs/markdown-satteri';
import react from '@astrojs/react';
import starlight from '@astrojs/starlight';
import { defineConfig } from 'astro/config';
import { offline } from './src/site/offline/integration.ts';
import { ASSET_NAMES } from './src/site/build/asset-names.ts';
import { groupChunks, groupStyles } from './src/site/build/chunks.ts';
import { clientMoves } from './src/site/build/client-moves.ts';
import { contentSecurityPolicy } from './src/site/build/content-security-policy.ts';
import { navigation } from './src/site/build/navigation.ts';
import { hastPlugins } from './src/site/build/hast-plugins.ts';
import { startLabRuns } from './src/site/build/lab-runs.ts';
import { labWorker } from './src/site/build/lab-worker.ts';
import { markdownExport } from './src/site/build/markdown-export.ts';
import { readDeployment } from './src/site/build/deployment.ts';
import { sitemapIntegrations } from './src/site/build/sitemap.ts';
import { TREE_SHAKING } from './src/site/build/tree-shaking.ts';
import { virtualModules } from './src/site/build/virtual-modules.ts';
import { searchData } from './src/site/search/integration.ts';
import { compression } from './scripts/build/compress.ts';
import { licenceNotices } from './scripts/build/licence-notices.ts';
import { buildStages } from './scripts/build/stages.ts';

/** @param {string} name */
const override = (name) => `./src/site/overrides/${name}.astro`;

/** The oldest supported browsers. See docs/browsers.md. */
const BROWSERS = ['chrome122', 'edge122', 'firefox128', 'safari17', 'ios17'];

if (process.argv.includes('build')) startLabRuns();

const deployment = readDeployment(process.env);
const licences = licenceNotices();

export default defineConfig({
  base: deployment.base,
  ...(deployment.site && { site: deployment.site }),
  trailingSlash: 'always',
  prefetch: false,
  security: { csp: contentSecurityPolicy },
  // External stylesheets are cached across pages and need no CSP exception.
  build: { inlineStylesheets: 'never' },
  // Scoping adds no specificity, so that a page's stylesheet can override a component's.
  scopedStyleStrategy: 'where',
  vite: {
    plugins: [virtualModules, clientMoves, groupChunks, groupStyles, labWorker([licences.plugin])],
    // See scripts/build/vite.mjs.
    resolve: { preserveSymlinks: true },
    // ES workers can load code on demand.
    worker: { format: 'es', rolldownOptions: { treeshake: TREE_SHAKING } },
    environments: { client: { build: { rolldownOptions: { output: ASSET_NAMES } } } },
    build: {
      cssTarget: BROWSERS,
      assetsInlineLimit: 0,
      rolldownOptions: {
        treeshake: TREE_SHAKING,
        output: ASSET_NAMES,
        onLog(level, log, report) {
          // Astro adds a directive to every MDX page and has already processed it.
          if (log.code !== 'MODULE_LEVEL_DIRECTIVE') report(level, log);
        },
      },
    },
  },
  markdown: {
    syntaxHighlight: false,
    processor: satteri({ hastPlugins: hastPlugins(deployment.base) }),
  },
  integrations: [
    buildStages(),
    navigation(),
    ...sitemapIntegrations(deployment),
    starlight({
      title: 'Time, Delay & Priority',
      titleDelimiter: '·',
      favicon: '/favicon.svg',
      customCss: [
        'styles/layers',
        'fonts/fonts',
        'styles/tokens',
        'styles/starlight',
        'styles/base',
        'styles/prose',
        'styles/print',
      ].map((name) => `./src/site/${name}.css`),
      // The Header and Footer overrides get their links from course-map.ts.
      sidebar: [],
      markdown: { processedDirs: ['./content'] },
      // Replaced by src/site/search/.
      pagefind: false,
      disable404Route: true,
      components: {
        Head: override('Head'),
        ThemeProvider: override('ThemeProvider'),
        ThemeSelect: override('ThemeSelect'),
        SkipLink: override('SkipLink'),
        PageFrame: override('PageFrame'),
        Header: override('Header'),
        Search: override('Search'),
        TwoColumnContent: override('Passthrough'),
        ContentPanel: override('Passthrough'),
        PageTitle: override('PageTitle'),
        MarkdownContent: override('MarkdownContent'),
        Footer: override('Footer'),
        // Overriding unused components drops their styles and scripts.
        Banner: override('Empty'),
        DraftContentNotice: override('Empty'),
        FallbackContentNotice: override('Empty'),
        Hero: override('Empty'),
        Sidebar: override('Empty'),
        PageSidebar: override('Empty'),
      },
    }),
    react(),
    markdownExport(deployment),
    searchData(),
    offline([licences.plugin]),
    licences.integration,
    compression(process.env.COMPRESSION || undefined),
  ],
});
