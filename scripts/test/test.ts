/** `npm test [-- all | changed [REF] | STEP … | PATH …] [--record]`: runs the steps, then lists the failures. See docs/testing.md. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bullmqVersion } from '#course/lesson/code/bullmq-lua.ts';
import { closingLine, type Counts } from './counts.ts';
import { keepMeasured } from './measured.ts';
import { planRun, type Plan } from './plan.ts';
import { describeFailures, runSteps, type Result } from './run-steps.ts';
import { QUICK_STEPS, type Step } from './steps.ts';
import { exitWith } from '../cli.mjs';
import { ensureProgram, tryInstall } from '../setup/install.mjs';

const folder = mkdtempSync(join(tmpdir(), 'test-report-'));
const report = join(folder, 'report.json');
const answers = join(folder, 'answers.txt');
process.on('exit', () => rmSync(folder, { recursive: true }));
const ENV = {
  ...process.env,
  PLAYWRIGHT_JSON_OUTPUT_FILE: report,
  VITEST_JSON_OUTPUT_FILE: report,
  ANSWERS: answers,
  // The tests expect the site at the root of localhost, whatever deployment the environment describes.
  SITE_URL: '',
  BASE_PATH: '',
  REPOSITORY_URL: '',
  COMPRESSION: '',
};

const { steps, shouldRecord } = readPlan();
const counts: Counts[] = [];
const unavailable: string[] = [];
const failures = describeFailures(runSteps(steps, runStep));
if (failures.length > 0) process.exitCode = 1;
if (shouldRecord && !process.exitCode) keepMeasured(answers, bullmqVersion());
if (unavailable.length > 0) console.log(`\nSkipped the tests that need: ${unavailable.join(', ')}.`);
if (steps === QUICK_STEPS) console.log('\nThe slow tests were skipped. `npm test -- all` runs everything.');
for (const failure of failures) console.log(`\n${failure}`);
console.log(`\n${closingLine(counts)}`);

function runStep(step: Step): Result {
  const { name, commands, hasIndependentCommands } = step;
  console.log(`\n── ${name}`);
  if (!installPrograms(step)) {
    counts.push({ passed: 0, failed: 1, skipped: 0 });
    console.log(`── ${name}: FAILED`);
    return { status: 'failed', failures: [] };
  }
  const start = performance.now();
  const run = (command: readonly string[]): boolean => runNode(command, step.env);
  const passed = hasIndependentCommands ? commands.map(run).every(Boolean) : commands.every(run);
  const json = existsSync(report) ? readFileSync(report, 'utf8') : '';
  rmSync(report, { force: true });
  const count = (json && step.count?.(json)) || { passed: 0, failed: 0, skipped: 0 };
  // A step can fail outside any test, and the total must not then read "0 failed".
  counts.push(passed ? count : { ...count, failed: Math.max(count.failed, 1) });
  console.log(`── ${name}: ${passed ? 'passed' : 'FAILED'} in ${((performance.now() - start) / 1000).toFixed(1)} s`);
  return { status: passed ? 'passed' : 'failed', failures: (json && step.listFailures?.(json)) || [] };
}

function readPlan(): Plan {
  try {
    return planRun(process.argv.slice(2));
  } catch (error) {
    return exitWith(error as Error);
  }
}

function installPrograms({ required = [], optional = [] }: Step): boolean {
  try {
    for (const program of required) console.log(`Using ${ensureProgram(program)}`);
    for (const program of optional) if (!tryInstall(program)) unavailable.push(program);
    return true;
  } catch (error) {
    console.error((error as Error).message);
    return false;
  }
}

function runNode(command: readonly string[], env: Step['env']): boolean {
  return (
    spawnSync(process.execPath, command, { stdio: ['ignore', 'inherit', 'inherit'], env: { ...ENV, ...env } })
      .status === 0
  );
}
