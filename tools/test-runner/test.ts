/** `npm test [-- STEP … --record]`: runs the steps until one fails, then prints the totals. See docs/testing.md. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bullmqVersion } from '#lesson/bullmq-lua.ts';
import { closingLine, type Counts } from './counts.ts';
import { keepMeasured } from './measured.ts';
import { STEPS, type Step } from './steps.ts';
import { exitWith } from '../cli.mjs';
import { ensureProgram, tryInstall } from '../setup/install.mjs';

const folder = mkdtempSync(join(tmpdir(), 'test-report-'));
const report = join(folder, 'report.json');
const answers = join(folder, 'answers.txt');
process.on('exit', () => rmSync(folder, { recursive: true }));
const ENV = {
  ...process.env,
  PLAYWRIGHT_JSON_OUTPUT_FILE: report,
  ANSWERS: answers,
  // Wherever the course is published from here, its tests read it at the root of localhost.
  SITE_URL: '',
  BASE_PATH: '',
  REPOSITORY_URL: '',
};

const args = process.argv.slice(2);
const named = args.filter((arg) => arg !== '--record');
const unknown = named.find((name) => !Object.hasOwn(STEPS, name));
if (unknown !== undefined) exitWith({ message: `There is no step "${unknown}": ${Object.keys(STEPS).join(', ')}.` });
const isSelected = (name: string): boolean => named.length === 0 || named.includes(name);
const shouldRecord = args.includes('--record');
if (shouldRecord && !['unit', 'differential'].every(isSelected))
  exitWith({ message: '--record needs both the unit and differential steps.' });

const counts: Counts[] = [];
const unavailable: string[] = [];
for (const [name, step] of Object.entries(STEPS)) {
  if (!isSelected(name)) continue;
  console.log(`\n── ${name}`);
  const start = performance.now();
  const passed = installPrograms(step) && step.commands(report).every((command) => runNode(command, step.env));
  const count =
    step.count && existsSync(report) ? step.count(readFileSync(report, 'utf8')) : { passed: 0, failed: 0, skipped: 0 };
  // A step can fail outside any test, and the total must not then read "0 failed".
  counts.push(passed ? count : { ...count, failed: Math.max(count.failed, 1) });
  rmSync(report, { force: true });
  console.log(`── ${name}: ${passed ? 'passed' : 'FAILED'} in ${((performance.now() - start) / 1000).toFixed(1)} s`);
  if (!passed) {
    process.exitCode = 1;
    break;
  }
}
if (shouldRecord && !process.exitCode) keepMeasured(answers, bullmqVersion());
if (unavailable.length > 0) console.log(`\nSkipped the tests that need: ${unavailable.join(', ')}.`);
console.log(`\n${closingLine(counts)}`);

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

function runNode(command: string[], env: Step['env']): boolean {
  return (
    spawnSync(process.execPath, command, { stdio: ['ignore', 'inherit', 'inherit'], env: { ...ENV, ...env } })
      .status === 0
  );
}
