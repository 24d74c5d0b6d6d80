/** `npm run record-release [-- CLONE]`: records what a release publishes and stores. See docs/compatibility.md. */
import { execFileSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { chromium } from '@playwright/test';
import { Child } from '#tests/helpers/child.ts';
import { readReleases, type Entries } from '#tests/released/releases.ts';
import { exitWith, log } from '../cli.mjs';
import { findProgram } from '../setup/programs.mjs';
import { recordEmbeds, recordLessons } from './lessons.ts';
import { addRelease, type Release } from './merge.ts';
import { addOutcomes } from './outcomes.ts';
import { Recorder } from './recorder.ts';
import { listRoutes } from './routes.ts';
import {
  downloadProgress,
  recordBlock,
  recordInspector,
  recordLab,
  recordPause,
  recordPlayground,
  recordScore,
  recordSizing,
  writeDrafts,
} from './tools.ts';

const [path = '.', ...extra] = process.argv.slice(2);
if (path.startsWith('-') || extra.length > 0) exitWith({ message: 'Usage: npm run record-release [-- CLONE]' });
const clone = resolve(path);

const commit = git('rev-parse', 'HEAD');
if (readReleases().some((name) => commit.startsWith(name))) {
  log(`${commit.slice(0, 8)} is already recorded, so nothing has changed.`);
} else {
  if (git('status', '--porcelain')) exitWith({ message: `${clone} has uncommitted changes, so it is not a release.` });
  // Nothing is written until everything has been recorded, so a failed run can simply be repeated.
  addRelease(await record());
  log('Added what is new to tests/released/fixtures/. Run "npm test -- tests/released", and commit the changes.');
}

/** Runs Git in the clone, and exits with a message if that fails. */
function git(...args: string[]): string {
  try {
    return execFileSync('git', args, { cwd: clone, encoding: 'utf8', stdio: 'pipe' }).trim();
  } catch {
    return exitWith({ message: `${clone} is not a Git clone of the course.` });
  }
}

/** Builds and serves the clone, and uses it as one reader would. */
async function record(): Promise<Release> {
  log(`Building ${commit.slice(0, 8)} …`);
  Object.assign(process.env, { PORT: '0', BASE_PATH: '' });
  const address = /http:\/\/localhost:\d+\//;
  const start = [join(clone, 'scripts/setup/run.mjs'), 'scripts/serve/start.ts'];
  const server = await Child.start(process.execPath, start, address).catch(exitWith);
  const browser = await chromium.launch({ executablePath: findProgram('chromium') ?? '' });
  try {
    const page = await browser.newPage({
      baseURL: address.exec(server.printed)![0],
      viewport: { width: 1440, height: 900 },
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    const recorder = new Recorder(page);
    const dist = join(clone, 'dist');
    for (const step of [recordLessons, recordEmbeds, recordPause, recordPlayground, recordInspector, writeDrafts])
      await step(recorder, dist);
    const lab = await recordLab(recorder);
    const score = await recordScore(recorder);
    const sizing = await recordSizing(recorder);
    const block = await recordBlock(recorder);
    const progressFile = await downloadProgress(recorder);
    const localStorage = await page.evaluate<Entries['storage']['localStorage']>('({ ...localStorage })');
    return {
      name: commit.slice(0, 8),
      routes: listRoutes(dist),
      ...(await addOutcomes(recorder)),
      lab: [lab],
      score,
      sizing: [sizing],
      blocks: [block],
      storage: [{ localStorage, progressFile }],
    };
  } finally {
    await browser.close();
    await server.stop();
  }
}
