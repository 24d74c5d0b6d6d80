/** `npm run record-release [-- CLONE]`: records what a release publishes and stores. See docs/compatibility.md. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { chromium } from '@playwright/test';
import { Child } from '#tests/helpers/child.ts';
import { RELEASES } from '#tests/released/releases.ts';
import { exitWith, log } from '../cli.mjs';
import { findProgram } from '../setup/programs.mjs';
import { recordEmbeds, recordLessons } from './lessons.ts';
import { Recorder } from './recorder.ts';
import { listRoutes } from './routes.ts';
import {
  downloadProgress,
  recordInspector,
  recordLab,
  recordPlayground,
  recordScore,
  recordSizing,
  writeDrafts,
} from './tools.ts';

const [path = '.', ...extra] = process.argv.slice(2);
if (path.startsWith('-') || extra.length > 0) exitWith({ message: 'Usage: npm run record-release [-- CLONE]' });
const clone = resolve(path);

const commit = git('rev-parse', 'HEAD');
const recorded = RELEASES.find(({ name }) => commit.startsWith(name));
if (recorded) exitWith({ message: `${recorded.name} is already recorded, and a recording must never change.` });
if (git('status', '--porcelain')) exitWith({ message: `${clone} has uncommitted changes, so it is not a release.` });

const files = await record();
// Nothing is written until everything has been recorded, so a failed run can simply be repeated.
const folder = `tests/released/fixtures/${commit.slice(0, 8)}`;
mkdirSync(folder);
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), `${text.trimEnd()}\n`);
log(`Recorded ${folder}. Run "npm test -- tests/released", and commit the folder with the new snapshot entries.`);

/** Runs Git in the clone, and exits with a message if that fails. */
function git(...args: string[]): string {
  try {
    return execFileSync('git', args, { cwd: clone, encoding: 'utf8', stdio: 'pipe' }).trim();
  } catch {
    return exitWith({ message: `${clone} is not a Git clone of the course.` });
  }
}

/** Builds and serves the clone, and uses it as one reader would. Returns the text of each file, by name. */
async function record(): Promise<Record<string, string>> {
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
    for (const step of [recordLessons, recordEmbeds, recordPlayground, recordInspector, writeDrafts])
      await step(recorder, dist);
    const lab = await recordLab(recorder);
    const scoreLinks = await recordScore(recorder);
    const sizing = await recordSizing(recorder);
    const progress = await downloadProgress(recorder);
    const localStorage = await page.evaluate(() => ({ ...window.localStorage }));
    return {
      'routes.txt': listRoutes(dist).join('\n'),
      'links.json': stringifyList(recorder.links),
      'progress.json': progress,
      'storage.json': JSON.stringify({ localStorage, sessionStorage: recorder.sessions, sizing }, null, 2),
      'lab.json': JSON.stringify(lab, null, 2),
      'score.json': stringifyList(scoreLinks),
    };
  } finally {
    await browser.close();
    await server.stop();
  }
}

/** Writes JSON with one item per line, which is easier to search and review. */
function stringifyList(items: readonly object[]): string {
  return `[\n${items.map((item) => JSON.stringify(item)).join(',\n')}\n]`;
}
