import { defineConfig } from 'oxlint';
import { BOUNDARIES } from './scripts/lint/boundaries.ts';

export default defineConfig({
  categories: { correctness: 'error', suspicious: 'error', perf: 'warn' },
  plugins: ['typescript', 'unicorn', 'import', 'react', 'jsx-a11y', 'oxc'],
  jsPlugins: ['./scripts/lint/plugin.ts'],
  rules: {
    'course/await-property': 'error',
    'react/react-in-jsx-scope': 'off',
    // It repeats `react/exhaustive-deps`.
    'react/exhaustive-effect-dependencies': 'off',
    'jsx-a11y/prefer-tag-over-role': 'off',
    'import/no-unassigned-import': ['error', { allow: ['**/*.css'] }],
    'import/no-cycle': 'error',
    'import/no-named-as-default-member': 'off',
    // A copy is what is wanted: what goes in is read-only.
    'oxc/no-map-spread': 'off',
    // It takes workers for windows: they alone are sent messages here.
    'unicorn/require-post-message-target-origin': 'off',
  },
  ignorePatterns: ['dist', '.astro', 'node_modules'],
  overrides: [
    ...BOUNDARIES,
    // Exercise programs are unfinished scripts, imported as text.
    {
      files: [
        'src/practice/exercises/*/*.js',
        'src/practice/on-call/incidents/*/*.js',
        'src/practice/build/**/*.js',
        'src/engine/checker/queue/fixtures/**',
      ],
      rules: { 'no-await-in-loop': 'off', 'no-new': 'off', 'no-unused-vars': 'off' },
    },
    // These stand for readers' code, in their own style.
    {
      files: ['src/engine/checker/queue/fixtures/**'],
      rules: { 'unicorn/no-array-sort': 'off', 'unicorn/consistent-function-scoping': 'off' },
    },
    {
      files: [
        'src/practice/exercises/*/index.ts',
        'src/practice/on-call/incidents/*/index.ts',
        'src/practice/build/**/*.ts',
      ],
      rules: { 'import/default': 'off' },
    },
    // Steps of a test, and requests to one server, come one after the other on purpose.
    {
      // A recipe is copied on its own, so it keeps its helpers inside and takes the demo's names as parameters.
      files: ['examples/**'],
      rules: {
        'no-shadow': 'off',
        'no-unused-vars': ['error', { ignoreRestSiblings: true }],
        'unicorn/consistent-function-scoping': 'off',
      },
    },
    {
      files: [
        '**/*.{test,spec}.ts',
        'src/**/testing/**',
        'e2e/**',
        'scripts/**',
        'tests/**',
        'bench/**',
        'examples/**',
      ],
      rules: { 'no-await-in-loop': 'off' },
    },
  ],
});
