import type { Program } from '../setup/programs.mjs';
import { countPlaywright, countVitest, type Counts } from './counts.ts';

export interface Step {
  /** Node's arguments for each command, given the path of the JSON report. No shell is involved. */
  readonly commands: (report: string) => string[][];
  readonly required?: readonly Program[];
  readonly optional?: readonly Program[];
  readonly env?: Readonly<Record<string, string>>;
  readonly count?: (json: string) => Counts;
}

const astro = (...args: string[]): string[] => ['tools/build/vite.mjs', 'tools/build/astro.ts', ...args];

const vitest = (filter: string): Step => ({
  commands: (report) => [
    [
      'tools/build/vite.mjs',
      'node_modules/vitest/vitest.mjs',
      'run',
      filter,
      '--reporter=default',
      '--reporter=json',
      `--outputFile.json=${report}`,
    ],
  ],
  required: ['redis-server'],
  count: countVitest,
});

const playwright = (project: string, ...before: string[][]): Step => ({
  commands: () => [
    ...before,
    ['node_modules/@playwright/test/cli.js', 'test', `--project=${project}`, '--reporter=list,json'],
  ],
  count: countPlaywright,
});

export const STEPS: Readonly<Record<string, Step>> = {
  types: { commands: () => [astro('check')] },
  lint: {
    commands: () => [['node_modules/oxlint/bin/oxlint'], ['node_modules/prettier/bin/prettier.cjs', '--check', '.']],
  },
  unit: vitest('--exclude=tools/differential/**'),
  differential: vitest('tools/differential'),
  build: { commands: () => [astro('build')] },
  browser: { ...playwright('chromium'), required: ['chromium', 'redis-server'] },
  published: {
    ...playwright('published', astro('build', '--outDir', '.astro/published')),
    required: ['chromium'],
    optional: ['nginx'],
    env: { SITE_URL: 'https://example.org', BASE_PATH: '/x/', REPOSITORY_URL: 'https://github.com/owner/name' },
  },
  engines: { ...playwright('engines'), optional: ['firefox-esr', 'webkit2gtk-driver', 'xvfb'] },
};
