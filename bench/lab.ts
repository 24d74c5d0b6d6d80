/** `npm run bench:lab -- [ROW…]`: measures the built lab against the targets in docs/performance.md. */
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import { brotliCompressSync } from 'node:zlib';
import type { CDPSession, Page } from '@playwright/test';
import { LIMITS } from '#engine/runtime/limits.ts';
import { DIST, inBrowser } from './in-browser.ts';

const RUNS = 3;
const SAMPLE_INTERVAL_MS = 500;
const EDITING_MS = 3000;

const PRELUDE = `import { Queue, Worker } from 'bullmq';
  const connection = {};
  const queue = new Queue('bench', { connection });`;

const EXAMPLE = `${readFileSync('examples/job-priorities.js', 'utf8')}console.log('finished');`;

const idleDays = (count: number): string => `${PRELUDE}
  await queue.upsertJobScheduler('report', { pattern: '0 9,17 * * *', tz: 'Europe/Berlin' });
  new Worker('bench', async () => {}, { connection });
  for (let day = 0; day < ${count}; day++) await new Promise((done) => setTimeout(done, 86_399_000));
  console.log('finished');`;

const manyJobs = (count: number): string => `${PRELUDE}
  await queue.addBulk(Array.from({ length: ${count} }, (_, i) => ({ name: 'job', opts: { priority: 1 + (i % 3) } })));
  let left = ${count};
  new Worker('bench', () => new Promise((done) => setTimeout(done, 10)), { connection, concurrency: 5 })
    .on('completed', () => { if (--left === 0) { console.log('finished'); process.exit(); } });`;

/** Runs in the page. Resolves to the ms from the click to the end of the run. */
function clickAndTime(button: HTMLElement): Promise<number> {
  const lab = document.querySelector<HTMLElement>('[data-lab-state]')!;
  const start = performance.now();
  return new Promise((resolve, reject) => {
    new MutationObserver(() => {
      if (lab.dataset.labState === 'done') resolve(performance.now() - start);
      if (lab.dataset.labState === 'error') reject(new Error('The program failed.'));
    }).observe(lab, { attributeFilter: ['data-lab-state'] });
    button.click();
  });
}

function inLab(measure: (page: Page) => Promise<void>): Promise<void> {
  return inBrowser('/lab/', async (page) => {
    await page.waitForLoadState('networkidle');
    await measure(page);
  });
}

async function openProgram(page: Page, name: string, source: string, days = 1): Promise<void> {
  await page
    .getByLabel('Open a file')
    .setInputFiles({ name, mimeType: 'text/javascript', buffer: Buffer.from(source) });
  await page.getByRole('tab', { name }).waitFor();
  await page.getByRole('textbox', { name: 'Duration' }).fill(`${24 * days} h`);
  await page.getByRole('textbox', { name: 'Duration' }).blur();
}

/** The time of a run in ms, after a pause in the editor. The program must print `finished`. */
async function timeRun(page: Page): Promise<number> {
  await page.locator('.lab-editor').getByRole('textbox').focus();
  await page.waitForTimeout(EDITING_MS);
  const time = await page.getByRole('button', { name: 'Run', exact: true }).evaluate(clickAndTime);
  await page.locator('[data-lab-console]').getByText('finished').waitFor();
  return time;
}

async function median(measure: () => Promise<number>): Promise<number> {
  const times: number[] = [];
  for (let i = 0; i < RUNS; i += 1) times.push(await measure());
  return times.toSorted((a, b) => a - b)[RUNS >> 1]!;
}

async function timeProgram(page: Page, name: string, source: string, days = 1): Promise<number> {
  await openProgram(page, name, source, days);
  return median(() => timeRun(page));
}

/** Each first run gets a new browser, so that nothing is cached or compiled. */
async function timeFirstRun(): Promise<number> {
  let time = 0;
  await inLab(async (page) => {
    await openProgram(page, 'example.js', EXAMPLE);
    time = await timeRun(page);
  });
  return time;
}

/** The resident memory of all renderer processes, in MB. */
async function readMemory(browser: CDPSession): Promise<number> {
  const { processInfo } = await browser.send('SystemInfo.getProcessInfo');
  const ids = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  const sizes = execFileSync('ps', ['-o', 'rss=', '-p', ids.join()], { encoding: 'utf8' }).split('\n');
  return sizes.reduce((total, kibibytes) => total + Number(kibibytes) * 1024, 0) / 1e6;
}

/** The compressed size of every script that the page has loaded, in kB. */
async function readDownloadSize(page: Page): Promise<number> {
  const urls = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  const paths = [...new Set(urls)]
    .map((url) => `${DIST}${new URL(url).pathname}`)
    .filter((path) => path.endsWith('.js'));
  return paths.reduce((total, path) => total + brotliCompressSync(readFileSync(path)).length, 0) / 1000;
}

function report(label: string, value: number, unit: string, target = Infinity): void {
  const verdict = target === Infinity ? '' : `(${value > target ? 'over' : 'within'} ${target})`;
  console.log(`${label.padEnd(16)} ${value.toFixed(1).padStart(8)} ${unit.padEnd(2)} ${verdict}`);
  if (value > target) process.exitCode = 1;
}

async function measureExample(page: Page): Promise<void> {
  const initialSize = await readDownloadSize(page);
  report('Lesson example', await timeProgram(page, 'example.js', EXAMPLE), 'ms', 500);
  const totalSize = await readDownloadSize(page);
  report('Loaded by Run', totalSize - initialSize, 'kB', 500);
  report('All scripts', totalSize, 'kB');
}

async function measureJobs(page: Page): Promise<void> {
  const small = await timeProgram(page, 'small.js', manyJobs(1000));
  report('1,000 jobs', small, 'ms');

  await page.reload({ waitUntil: 'networkidle' });
  const browser = await page.context().browser()!.newBrowserCDPSession();
  const samples = [readMemory(browser)];
  const sampler = setInterval(() => samples.push(readMemory(browser)), SAMPLE_INTERVAL_MS);
  const large = await timeProgram(page, 'large.js', manyJobs(10_000)).finally(() => clearInterval(sampler));
  const memory = await Promise.all(samples);
  report('10,000 jobs', large, 'ms');
  report('Ratio', large / small, '×', 12);
  report('Added memory', Math.max(...memory) - memory[0]!, 'MB', 300);
}

/** Times the Share menu, from its press to its list, on the most files of the greatest length: BullMQ's source. */
async function measureSharing(page: Page): Promise<void> {
  const source = globSync('node_modules/bullmq/dist/esm/classes/*.js')
    .toSorted()
    .map((path) => readFileSync(path, 'utf8'))
    .join('');
  const files = Array.from({ length: LIMITS.files }, (_, index) => {
    const text = `const password = 'hunter2';\n${source.slice(index * LIMITS.sourceLength)}`;
    return {
      name: `${index}.js`,
      mimeType: 'text/javascript',
      buffer: Buffer.from(text.slice(0, LIMITS.sourceLength)),
    };
  });
  const time = await median(async () => {
    await page.reload({ waitUntil: 'networkidle' });
    await page.getByLabel('Open a file').setInputFiles(files);
    await page.getByRole('tab', { name: '0.js' }).waitFor();
    await page.waitForTimeout(EDITING_MS);
    return page.getByRole('button', { name: 'Share' }).evaluate((button: HTMLElement) => {
      const start = performance.now();
      button.click();
      return new Promise<number>((resolve) => {
        const check = (): unknown => document.querySelector('.left-out input') && resolve(performance.now() - start);
        new MutationObserver(check).observe(button.parentElement!, { childList: true, subtree: true });
      });
    });
  });
  report('Sharing', time, 'ms', 500);
}

const ROWS: Readonly<Record<string, () => Promise<void>>> = {
  'first-run': async () => report('First run', await median(timeFirstRun), 'ms', 500),
  example: () => inLab(measureExample),
  idle: () => inLab(async (page) => report('Idle day', await timeProgram(page, 'day.js', idleDays(1)), 'ms', 3000)),
  month: () => inLab(async (page) => report('Idle month', await timeProgram(page, 'month.js', idleDays(30), 30), 'ms')),
  jobs: () => inLab(measureJobs),
  share: () => inLab(measureSharing),
};

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(ROWS);
const unknown = names.find((name) => !Object.hasOwn(ROWS, name));
if (unknown) throw new Error(`There is no row named ${unknown}. Choose from ${Object.keys(ROWS).join(', ')}.`);
for (const name of names) await ROWS[name]!();
