import type { Plugin } from 'vite';

/** Matches the scripts under any of these paths. Stylesheets are left out, so that they are split as on the server. */
const under = (...paths: readonly string[]): RegExp =>
  new RegExp(`/(?:${paths.join('|')})(?![^?]*\\.css)`.replaceAll('/', String.raw`[\\/]`));

/** Matches the stylesheets with these names, and the styles of the Astro components with them. */
const stylesheets = (...names: readonly string[]): RegExp =>
  new RegExp(
    String.raw`[\\/]src[\\/].*[\\/](?:${names.join('|').replaceAll('/', String.raw`[\\/]`)})(?:\.astro\?.*)?\.css$`,
  );

/**
 * Stylesheets that pages need together. Each one blocks the first paint, and HTTP/1.1 fetches only six at a time. The
 * server and the browser must build a group with the same contents, or a page would link both versions.
 */
const STYLE_GROUPS = [
  { name: 'base-styles', test: stylesheets('controls', 'key-cards', 'drawing') },
  { name: 'scene-styles', test: stylesheets('cast', 'player') },
  { name: 'lesson-styles', test: stylesheets('lesson', 'beside', 'example', 'predict', 'Deeper', 'Recap', 'Exercise') },
  { name: 'card-styles', test: stylesheets('figure/card', 'dock', 'short-window', 'line') },
  { name: 'script-styles', test: stylesheets('script', 'tour') },
];

/**
 * Rolldown's `codeSplitting` option for the browser. By default every set of importers gets a chunk of its own, which
 * makes dozens of tiny requests. These groups hold what nearly every page, island and figure needs anyway.
 * A module joins the first group that matches it.
 */
const CODE_SPLITTING = {
  // An engine's entry point imports much that loads on demand, such as Lua.
  includeDependenciesRecursively: false,
  groups: [
    ...STYLE_GROUPS,
    {
      name: 'site',
      test: under(
        'preload-helper',
        'src/lib/(?:base-path|link-envelope|store|time|words)',
        'src/progress/(?!build-steps|incidents|score-levels)',
        'src/ui/(?:download|fetch-code)',
        'src/course/lesson/(?:client/(?:hydrate|reveal-target)|code/copy-code)',
        'src/site/ending/card\\.ts',
      ),
    },
    {
      name: 'react',
      test: under(
        'node_modules/(?:react|react-dom|scheduler)/',
        'src/ui/(?:Prose|use-page|controls/(?!ToPlayground)|figure/FigureBoundary)',
      ),
    },
    {
      name: 'basics',
      test: under(
        'node_modules/(?:d3-array|d3-time|internmap)/',
        'src/engine/redis/(?:budget|protocol/(?:bytes|cli|errors|reply)|numbers/(?:random|score))\\.ts',
        'src/engine/queue/(?:keys|scores|score-meaning|steps/add)\\.ts',
        'src/engine/replay/(?:domain|escape|figure-link|session-link)\\.ts',
        'src/course/figures/shared/data/jobs\\.ts',
      ),
    },
    { name: 'replay', test: under('src/engine/replay/', 'src/ui/controls/ToPlayground') },
    {
      name: 'playback',
      test: under('src/ui/figure/(?:LiveRegion|Player|playback-speed|summarise-exchanges|use-kept-focus|use-playback)'),
    },
    { name: 'drafts', test: under('src/workbench/(?:drafts/(?!import|migrate|store)|ChangedCode)') },
    { name: 'drag', test: under('src/ui/drawing/(?:DragInput|Handle|use-drag)') },
    {
      name: 'drawing',
      // The inspector uses Chip without a stage, the tools have no cast, and only some figures need the scales.
      test: under(
        'node_modules/(?:framer-motion|motion-dom|motion-utils|d3-path|d3-shape)/',
        'src/ui/(?:drawing/(?!Chip|cast/|scenes/)|use-ticker)',
      ),
    },
    { name: 'cast', test: under('src/ui/drawing/cast/') },
    {
      name: 'scales',
      test: under('node_modules/d3-(?:color|format|interpolate|scale|time-format)/'),
    },
  ],
};

/** A Vite plugin that groups the browser's shared chunks. */
export const groupChunks: Plugin = {
  name: 'group-chunks',
  applyToEnvironment: ({ name }) => name === 'client',
  // Groups without their dependencies need this setting, which Astro overrides if it is in the configuration.
  options: (options) => ({ ...options, preserveEntrySignatures: 'allow-extension' }),
  outputOptions: (options) => ({ ...options, codeSplitting: CODE_SPLITTING }),
};

/** A Vite plugin that groups the stylesheets that the server links from each page. */
export const groupStyles: Plugin = {
  name: 'group-styles',
  applyToEnvironment: ({ name }) => name === 'prerender',
  outputOptions: (options) => ({ ...options, codeSplitting: { groups: STYLE_GROUPS } }),
};
