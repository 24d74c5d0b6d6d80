/** The lint rules that keep the modules of `src/` apart. docs/architecture.md describes them. */
import { globSync } from 'node:fs';
import type { OxlintOverride } from 'oxlint';

/** A module may import from its own row and from the rows below it. */
const LAYERS: readonly (readonly string[])[] = [
  ['pages', 'site'],
  ['tools/lab', 'tools/playground', 'tools/inspector'],
  ['course/lesson', 'course/figures'],
  ['practice/exercises', 'practice/build', 'practice/on-call', 'practice/score'],
  ['workbench'],
  ['ui'],
  ['progress'],
  ['engine/diagnosis'],
  ['engine/checker'],
  ['engine/runtime'],
  ['engine/replay'],
  ['engine/queue'],
  ['engine/testing'],
  ['engine/lua'],
  ['engine/redis'],
  ['lib'],
];

/** The deepest that folders are nested inside a module. */
const MAX_DEPTH = 5;

const DOM_GLOBALS = (
  'window self document navigator location history localStorage sessionStorage indexedDB caches matchMedia ' +
  'getComputedStyle requestAnimationFrame DOMParser Element HTMLElement Node Worker'
).split(' ');

// These are listed one by one, because oxlint exempts a negated pattern from every other pattern too.
const ENGINE_INTERNALS = {
  group: globSync('engine/*/*', { cwd: 'src', exclude: ['**/{index,execution}.ts', '**/*.test.ts'] })
    .map((path) => `#${path.replaceAll('\\', '/')}`)
    .flatMap((path) => [path, `${path}/**`]),
  message:
    "Import an engine through its entry point, such as '#engine/redis/index.ts', and export what you need there.",
};

const USER_INTERFACE = {
  group: ['react', 'react/**', 'react-dom', 'react-dom/**', 'framer-motion', 'd3-selection', '**/*.tsx', '**/*.css'],
  message: 'An engine has no user interface, so that it also runs in a worker and under Node.',
};

function restrictModule(name: string, above: readonly string[]): OxlintOverride[] {
  const patterns = [
    ENGINE_INTERNALS,
    ...(name.startsWith('engine/') ? [USER_INTERFACE] : []),
    ...above.map((other) => ({ group: [`#${other}/**`], message: `src/${name}/ may not import from src/${other}/.` })),
  ];
  // The other patterns only match `#` paths, so a relative path must not leave the module.
  return Array.from({ length: MAX_DEPTH + 1 }, (_, depth) => {
    const escape = {
      regex: `^(\\.\\./){${depth + 1}}.*\\.(tsx?|astro|css)`,
      message: 'Import another module by its `#` path.',
    };
    return {
      files: [`src/${name}/${'*/'.repeat(depth)}*`],
      rules: { 'no-restricted-imports': ['error', { patterns: [...patterns, escape] }] },
    };
  });
}

export const BOUNDARIES: readonly OxlintOverride[] = [
  { files: ['scripts/**'], rules: { 'no-restricted-imports': ['error', { patterns: [ENGINE_INTERNALS] }] } },
  ...LAYERS.flatMap((row, index) => row.flatMap((name) => restrictModule(name, LAYERS.slice(0, index).flat()))),
  { files: ['src/engine/**'], rules: { 'no-restricted-globals': ['error', ...DOM_GLOBALS] } },
  { files: ['**/*.test.ts', 'src/*/*/**/testing/**'], rules: { 'no-restricted-imports': 'off' } },
];
