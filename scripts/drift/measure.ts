import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { Drift } from './compare.ts';

/** What a copy of the project does without; its packages are reached by links. */
const LEFT_OUT = new Set(['.astro', '.git', 'dist', 'node_modules', 'test-results']);

/**
 * Runs every test that reaches bullmq, in a copy of the project that has another version of it.
 * @param folder where the copy is made
 * @param bullmq the folder of that version
 * @returns a line for each test that fails
 */
export function driftOfFacts(folder: string, bullmq: string): Drift[] {
  const course = join(folder, 'course');
  copyProject('.', course);
  linkPackages(join(course, 'node_modules'), bullmq);

  const reaching = globSync('{src,scripts,tests}/**/*.ts').filter((file) =>
    /['"](?:node_modules\/)?bullmq['"/]/.test(readFileSync(file, 'utf8')),
  );
  const report = join(folder, 'report.json');
  const args = ['related', ...reaching, '--run', '--reporter=json', `--outputFile=${report}`];
  const { stderr } = spawnSync(
    process.execPath,
    ['scripts/build/vite.mjs', 'node_modules/vitest/vitest.mjs', ...args],
    {
      cwd: course,
      stdio: ['ignore', 'ignore', 'pipe'],
      encoding: 'utf8',
    },
  );
  try {
    return failures(readFileSync(report, 'utf8'), course);
  } catch (cause) {
    throw new Error(`The tests did not run:\n${stderr}`, { cause });
  }
}

/** Keeps the files' times, because a newer lock file would make any npm script in the copy reinstall its packages. */
export function copyProject(from: string, to: string): void {
  for (const name of readdirSync(from).filter((entry) => !LEFT_OUT.has(entry)))
    cpSync(join(from, name), join(to, name), { recursive: true, preserveTimestamps: true });
}

/** Links every package of the project but bullmq, of which the other version is put among them. */
function linkPackages(packages: string, bullmq: string): void {
  const own = readdirSync('node_modules').filter((name) => name !== 'bullmq' && name !== '.vite');
  mkdirSync(packages);
  for (const name of own) symlinkSync(join(process.cwd(), 'node_modules', name), join(packages, name), 'junction');
  cpSync(bullmq, join(packages, 'bullmq'), { recursive: true });
}

/** The tests that failed, read from vitest's JSON report; a file that could not be loaded is one. */
export function failures(json: string, root: string): Drift[] {
  const { testResults } = JSON.parse(json) as {
    testResults: {
      name: string;
      status: string;
      message: string;
      assertionResults: { status: string; fullName: string; failureMessages: string[] }[];
    }[];
  };
  return testResults
    .filter(({ status }) => status === 'failed')
    .flatMap(({ name, message, assertionResults }) => {
      const where = name.replace(`${root}/`, '');
      const failed = assertionResults.filter(({ status }) => status === 'failed');
      if (failed.length === 0) return [{ kind: 'measured' as const, where, change: firstLine(message) }];
      return failed.map(({ fullName, failureMessages: [failure = ''] }) => ({
        kind: 'measured' as const,
        where,
        change: `${fullName}: ${firstLine(failure)}`,
      }));
    });
}

function firstLine(text: string): string {
  return text.split('\n', 1)[0]!;
}
