import type { Program } from '../setup/programs.mjs';
import { countPlaywright, countVitest, type Counts } from './counts.ts';

/** Vitest files that a plain `npm test` skips. Playwright tests are tagged `@slow` instead. */
const SLOW_FILES = [
  'src/course/figures/testing/scenarios.slow.test.ts',
  'src/engine/diagnosis/rules/{parity,real-redis,workloads}.test.ts',
  'src/engine/checker/queue/independent.slow.test.ts',
  'src/practice/exercises/*/attempts.test.ts',
  'src/practice/on-call/incidents/incidents.slow.test.ts',
  'tests/conformance/advice/**',
  'tests/conformance/examples.test.ts',
  'tests/conformance/production/**',
];

export interface CommandOptions {
  /** Where to write the JSON report. */
  readonly report: string;
  /** Whether to skip the slow tests. */
  readonly isQuick: boolean;
}

export interface Step {
  readonly name: string;
  /** Node's arguments for each command. No shell is involved. */
  readonly commands: (options: CommandOptions) => string[][];
  /** A plain `npm test` skips the whole step. */
  readonly isSlow?: boolean;
  readonly required?: readonly Program[];
  readonly optional?: readonly Program[];
  readonly env?: Readonly<Record<string, string>>;
  readonly count?: (json: string) => Counts;
}

const astro = (...args: string[]): string[] => ['scripts/build/vite.mjs', 'scripts/build/astro.ts', ...args];

const vitest = (filter: string): Omit<Step, 'name'> => ({
  commands: ({ report, isQuick }) => [
    [
      'scripts/build/vite.mjs',
      'node_modules/vitest/vitest.mjs',
      'run',
      filter,
      ...(isQuick ? SLOW_FILES.map((pattern) => `--exclude=${pattern}`) : []),
      '--reporter=default',
      '--reporter=json',
      `--outputFile.json=${report}`,
    ],
  ],
  required: ['redis-server'],
  count: countVitest,
});

const playwright = (project: string, ...before: string[][]): Omit<Step, 'name'> => ({
  commands: ({ isQuick }) => [
    ...before,
    [
      'node_modules/@playwright/test/cli.js',
      'test',
      `--project=${project}`,
      ...(isQuick ? ['--grep-invert=@slow'] : []),
      '--reporter=list,json',
    ],
  ],
  count: countPlaywright,
});

export const STEPS: readonly Step[] = [
  { name: 'types', commands: () => [astro('check')] },
  {
    name: 'lint',
    commands: () => [['node_modules/oxlint/bin/oxlint'], ['node_modules/oxfmt/bin/oxfmt', '--check']],
  },
  { name: 'unit', ...vitest('--exclude=tests/differential/**') },
  { name: 'differential', ...vitest('tests/differential') },
  { name: 'build', commands: () => [astro('build')] },
  { name: 'browser', ...playwright('chromium'), required: ['chromium', 'redis-server'] },
  {
    name: 'published',
    ...playwright('published', astro('build', '--outDir', '.astro/published')),
    isSlow: true,
    required: ['chromium'],
    optional: ['nginx'],
    env: { SITE_URL: 'https://example.org', BASE_PATH: '/x/', REPOSITORY_URL: 'https://github.com/owner/name' },
  },
  { name: 'engines', ...playwright('engines'), isSlow: true, optional: ['firefox-esr', 'webkit2gtk-driver', 'xvfb'] },
];
