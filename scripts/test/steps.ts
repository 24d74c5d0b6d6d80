import type { Program } from '../setup/programs.mjs';
import { countPlaywright, countVitest, type Counts } from './counts.ts';
import { listPlaywrightFailures, listVitestFailures, type Failure } from './failures.ts';

export interface Step {
  readonly name: string;
  /** Node's arguments for each command. No shell is involved. */
  readonly commands: readonly (readonly string[])[];
  /** Whether a command still runs after the one before it has failed. */
  readonly hasIndependentCommands?: boolean;
  /** The step whose output this one uses. */
  readonly needs?: string;
  readonly required?: readonly Program[];
  readonly optional?: readonly Program[];
  readonly env?: Readonly<Record<string, string>>;
  /** Reads the JSON report that the step's last command writes. */
  readonly count?: (json: string) => Counts;
  readonly listFailures?: (json: string) => Failure[];
}

const astro = (...args: string[]): string[] => ['scripts/build/vite.mjs', 'scripts/build/astro.ts', ...args];

export const vitestStep = (name: string, ...args: string[]): Step => ({
  name,
  commands: [['scripts/build/vite.mjs', 'node_modules/vitest/vitest.mjs', ...args, '--run']],
  required: ['redis-server'],
  count: countVitest,
  listFailures: listVitestFailures,
});

export const playwrightStep = (name: string, ...args: string[]): Step => ({
  name,
  commands: [['node_modules/@playwright/test/cli.js', 'test', '--reporter=list,json', ...args]],
  required: ['chromium', 'redis-server'],
  needs: 'build',
  count: countPlaywright,
  listFailures: listPlaywrightFailures,
});

const TSC = ['node_modules/typescript-7/bin/tsc'];
const SKIP_DIFFERENTIAL = '--exclude=tests/differential/**';
const SKIP_SLOW = '--exclude=**/*.slow.test.ts';

const LINT: Step = {
  name: 'lint',
  hasIndependentCommands: true,
  commands: [['node_modules/oxlint/bin/oxlint'], ['node_modules/oxfmt/bin/oxfmt', '--check']],
};
const BUILD: Step = { name: 'build', commands: [astro('build')] };
const PUBLISHED = playwrightStep('published', '--project=published');

/** What a plain `npm test` runs. */
export const QUICK_STEPS: readonly Step[] = [
  // `astro sync` writes the types of the content collection.
  { name: 'types', commands: [astro('sync'), TSC] },
  LINT,
  vitestStep('unit', SKIP_DIFFERENTIAL, SKIP_SLOW),
  vitestStep('differential', 'tests/differential', SKIP_SLOW),
  BUILD,
  playwrightStep('browser', '--project=chromium', '--grep=@quick'),
];

/** What `npm test -- all` runs, and what the name of a step selects. */
export const ALL_STEPS: readonly Step[] = [
  // `astro check` is much slower than TypeScript 7, so it gets only the files that nothing else can read.
  { name: 'types', hasIndependentCommands: true, commands: [astro('check', '--tsconfig', 'tsconfig.astro.json'), TSC] },
  LINT,
  vitestStep('unit', SKIP_DIFFERENTIAL),
  vitestStep('differential', 'tests/differential'),
  BUILD,
  playwrightStep('browser', '--project=chromium'),
  {
    ...PUBLISHED,
    commands: [astro('build', '--outDir', '.astro/published'), ...PUBLISHED.commands],
    required: ['chromium'],
    optional: ['nginx'],
    env: {
      SITE_URL: 'https://example.org',
      BASE_PATH: '/x/',
      REPOSITORY_URL: 'https://github.com/owner/name',
      COMPRESSION: 'none',
    },
  },
  {
    ...playwrightStep('engines', '--project=engines'),
    required: [],
    optional: ['firefox-esr', 'webkit2gtk-driver', 'xvfb'],
  },
];
