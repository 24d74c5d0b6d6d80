/** The cast and its scenes, tested through the figures that use them. */
import { flip, option, press } from '#course/figures/testing/contract.ts';
import type { Locator, Page } from '@playwright/test';
import {
  centreOf,
  FIGURES,
  membersOf,
  openFigure,
  openPausedFigure,
  seekTo,
  showFigure,
  snapshotsOf,
} from './figures.ts';
import { expect, test } from './fixtures.ts';

const PRIORITIZED = 'emq:mail:prioritized';

/** Everything visible on a stage: each job's place, face and labels, each plinth, and all other text. */
function pictureOf(figure: Locator): Promise<string[]> {
  return figure.locator('[data-stage]').evaluate((stage) => {
    const origin = stage.getBoundingClientRect();
    const parts = stage.querySelectorAll('[data-job], .plinth-blocks, .drawing-label, .verdict, .cast-worker');
    return [...parts]
      .map((part) => {
        const { x, y } = part.getBoundingClientRect();
        const face = { ...part.querySelector('svg')?.dataset };
        const { opacity } = getComputedStyle(part.closest('.sprite') ?? part);
        return JSON.stringify([part.textContent, Math.round(x - origin.x), Math.round(y - origin.y), face, opacity]);
      })
      .toSorted();
  });
}

/** Expects the moving picture to end as the same frame is drawn without motion. */
async function expectRightEnding(page: Page, figure: Locator, interrupt: () => Promise<void>): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await interrupt();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  const still = await pictureOf(figure);
  await press('Reset')(figure);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await interrupt();
  await expect.poll(() => pictureOf(figure)).toEqual(still);
}

const faceOf = (figure: Locator, job: string) => figure.locator(`[data-job="${job}"] svg`);

async function hold(slider: Locator): Promise<{ x: number; y: number }> {
  const point = await centreOf(slider);
  await slider.page().mouse.move(point.x, point.y);
  await slider.page().mouse.down();
  return point;
}

test.describe('with a fake clock', () => {
  test.use({ hasOwnBrowser: true });

  test('faces and the verdict wait for the landing, but the keys and their text do not', async ({ page }) => {
    const figure = await openPausedFigure(page, 'zpopmin', '/r4-03/zpopmin/');
    await press('Add urgent')(figure);
    await page.clock.runFor(500);

    expect((await membersOf(figure, PRIORITIZED))[2].member).toBe('job-6');
    const spoken = await figure.locator('[data-stage]').ariaSnapshot();
    expect(spoken).toContain('job-6, priority 1, arrival 6');
    expect(spoken).toContain('1 new job went ahead of digest');
    await expect(faceOf(figure, 'digest')).toHaveAttribute('data-state', 'waiting');
    await expect(figure.locator('.verdict')).toHaveCount(0);

    await page.clock.runFor(600);
    await expect(faceOf(figure, 'digest')).toHaveAttribute('data-state', 'kept');
    await expect(figure.locator('.verdict')).toHaveText('1 new job went ahead of digest');
  });

  test('a challenge counts immediately, but turns green only when its job has landed', async ({ page }) => {
    const figure = await openPausedFigure(page, 'two-readings', '/r4/');
    await press('Use priority')(figure);
    await page.clock.runFor(3000);
    const challenge = figure.locator('[data-goal="reset-first"]');
    const colour = await challenge.evaluate((element) => getComputedStyle(element).color);
    await press('Take next')(figure);
    await page.clock.runFor(500);
    await expect(challenge).toHaveAttribute('data-reached');
    await expect(challenge).toHaveCSS('color', colour);
    await page.clock.runFor(1500);
    await expect(challenge).not.toHaveCSS('color', colour);
  });

  test('a popped job is no longer called the head, and its name stays on the stage', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const figure = await openPausedFigure(page, 'smallest-first', '/');
    const job = figure.locator('[data-job="newsletter"]');
    await expect(job).toContainText('head');
    await press('Run next job')(figure);
    await expect(job).not.toContainText('head');
    const stage = await figure.locator('[data-stage]').boundingBox();
    for (let ms = 0; ms < 1700; ms += 100) {
      await page.clock.runFor(100);
      const name = await job.locator('b').boundingBox();
      expect(Math.min(name.x - stage.x, name.y - stage.y), `after ${ms} ms`).toBeGreaterThanOrEqual(0);
    }
  });

  test('a popped job visits the worker before it is finished', async ({ page }) => {
    const figure = await openPausedFigure(page, 'zpopmin', '/r4-03/zpopmin/');
    const worker = figure.locator('.cast-worker svg');
    await press('Pop one job')(figure);
    for (const [ms, mood, reset, alert] of [
      [300, 'awake', 'ready', 'waiting'],
      [500, 'busy', 'ready', 'ready'],
      [400, 'awake', 'ready', 'ready'],
      [600, 'awake', 'finished', 'ready'],
    ] as const) {
      await page.clock.runFor(ms);
      await expect(worker).toHaveAttribute('data-mood', mood);
      await expect(faceOf(figure, 'reset')).toHaveAttribute('data-state', reset);
      await expect(faceOf(figure, 'alert')).toHaveAttribute('data-state', alert);
    }
  });
});

for (const [id, path, buttons] of [
  [
    'zpopmin',
    '/r4-03/zpopmin/',
    ['Pop one job', 'Back', 'Add urgent', 'Add urgent', 'Pop one job', 'Pop one job', 'Back'],
  ],
  ['zpopmin-head', '/r4-03/zpopmin/', ['Take next', 'Add to wait', 'Back', 'Take next', 'Add to wait']],
  ['promote-one', '/r4-01/promote-one-by-name/', ['Promote alert', 'Back', 'Promote all', 'Back', 'Promote alert']],
  ['two-readings', '/r4/', ['Use priority', 'Take next', 'Use time', 'Take next', 'Back', 'Back']],
  ['clock', '/r4/', ['Wake worker', 'Back', 'Forward', 'Back', 'Forward']],
  ['pack-bits', '/r4-03/', ['Arrive 1500 jobs later', 'Arrive 1500 jobs later', 'Back']],
] as const) {
  test(`${id} ends in the right picture after presses that interrupt each other`, async ({ page }) => {
    const figure = await openFigure(page, id, path);
    await expectRightEnding(page, figure, async () => {
      for (const name of buttons) {
        await figure.getByRole('button', { name, exact: true }).dispatchEvent('click');
        await page.waitForTimeout(130);
      }
    });
  });
}

for (const [id, path, state] of [
  ['counter-toggle', '/r4-03/fifo-within-a-tier/', '1.counter-on.counter-off'],
  ['clock', '/r4/', '1.play'],
  ['zpopmin', '/r4-03/zpopmin/', '1.busy'],
  ['pack-bits', '/r4-03/', '1.skip'],
] as const) {
  test(`${id} ends in the right picture after scrubbing back and forth`, async ({ page }) => {
    const figure = await openFigure(page, id, path);
    await expectRightEnding(page, figure, async () => {
      await showFigure(page, id, state);
      await expect(figure).not.toHaveAttribute('data-step', '0');
      for (const moment of [1, 2, 3, 4, 0, 5, 3, 2]) {
        await seekTo(figure, moment);
        await page.waitForTimeout(130);
      }
    });
  });
}

test('popping every job ends on the whole order, until another job is added', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 664 });
  const figure = await openFigure(page, 'zpopmin', '/r4-03/zpopmin/');
  const spoken = figure.getByRole('list', { name: /^Taken/ }).getByRole('listitem');
  const jobs = figure.locator('[data-job]');
  const numbers = figure.locator('.drawing-label', { hasText: /^(?:priority|arrival) \d/ });
  for (let presses = 0; presses < 5; presses++) await press('Pop one job')(figure);
  await expect(spoken).toContainText([
    'reset, priority 1, arrival 2',
    'alert, priority 1, arrival 4',
    'invoice, priority 2, arrival 1',
    'receipt, priority 2, arrival 5',
    'digest, priority 3, arrival 3',
  ]);
  await expect(spoken).toHaveCount(5);
  await expect(numbers).toHaveText((await spoken.allTextContents()).flatMap((row) => row.split(', ').slice(1, 3)));
  await expect(jobs).toHaveText(['reset', 'alert', 'invoice', 'receipt', 'digest']);

  await press('Add urgent')(figure);
  await expect(numbers).toHaveCount(0);
  await expect(jobs).toHaveText([/job-6/, 'invoice', 'receipt', 'digest']);

  await showFigure(page, 'zpopmin', `1.busy${'.pop'.repeat(5)}`);
  await expect(figure.getByText('Taken in this order (+4 earlier)')).toBeVisible();
  await expect(jobs).toHaveText(['job-8', 'job-9', 'job-10', 'invoice', 'receipt', 'digest']);
});

test('digest stays in view when the line folds', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'zpopmin', '/r4-03/zpopmin/?zpopmin=1.add-2.add-3.add-1');
  for (const job of ['job-8', 'reset', 'digest']) await expect(faceOf(figure, job)).toBeVisible();
});

test('a dragged score stays under the pointer, and its job overtakes when it is let go', async ({ page }) => {
  const figure = await openFigure(page, 'smallest-first', '/');
  const slider = figure.getByRole('slider', { name: 'Score of password' });
  const { x, y } = await hold(slider);
  await page.mouse.move(x, y + 115, { steps: 5 });
  await expect(figure.locator('[data-head]')).toHaveAttribute('data-member', 'password');
  await expect(figure.locator('.speech')).toContainText('next in line');
  await expect(figure.locator('[data-job]', { hasText: 'head' })).toHaveAttribute('data-job', 'password');
  const held = await slider.boundingBox();
  expect(Math.hypot(held.x + held.width / 2 - x, held.y + held.height / 2 - y - 115)).toBeLessThan(15);

  await page.mouse.up();
  const leftOf = async (job) => (await faceOf(figure, job).boundingBox()).x;
  await expect.poll(async () => (await leftOf('password')) < (await leftOf('newsletter'))).toBe(true);
  await expect(slider).toBeFocused();
});

test('a score’s handle shows one double-headed arrow, not a stepper’s two triangles', async ({ page }) => {
  const figure = await openFigure(page, 'smallest-first', '/');
  const number = figure.locator('.plinth-label.is-handle b:visible').first();
  const rowWidths = await number.evaluate((element) => {
    const corners = getComputedStyle(element, '::after').clipPath.match(/[\d.]+/g);
    const outline = new Path2D(`M${corners.join(' ')}Z`);
    const context = document.createElement('canvas').getContext('2d');
    const columns = Array.from({ length: 100 }, (_, x) => x + 0.5);
    return [25, 50, 75].map((y) => columns.filter((x) => context.isPointInPath(outline, x, y)).length);
  });
  const [head, shaft, otherHead] = rowWidths;
  expect(shaft).toBeGreaterThan(15);
  expect(Math.min(head, otherHead)).toBeGreaterThan(2 * shaft);
});

test('the customer says how long they waited, and the prompt stays until the email is next', async ({ page }) => {
  const figure = await openFigure(page, 'smallest-first', '/');
  await press('Run next job')(figure);
  await expect(figure.locator('.card-prompt:visible')).toContainText('Drag');
  for (let presses = 0; presses < 5; presses++) await press('Run next job')(figure);
  await expect(figure.locator('.speech')).toContainText('wait for 4 other jobs');
});

test('a job that is counted in a gap comes out when its slider gets the focus', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  const figure = await openFigure(page, 'ladder', '/r4-03/');
  const slider = figure.getByRole('slider', { name: 'Priority of invoice' });
  await expect(faceOf(figure, 'invoice')).toHaveCount(0);
  await slider.focus();
  await expect(faceOf(figure, 'invoice')).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await expect(slider).toHaveValue('2');
  await expect(slider).toBeFocused();
});

for (const width of [320, 390]) {
  test(`the ladder keeps backup in view when its line folds at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 664 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const figure = await openFigure(page, 'ladder', '/r4-03/');
    await press('Prioritise backup')(figure);
    for (const job of ['audit', 'refund', 'resize']) {
      await press('Add urgent')(figure);
      await expect(faceOf(figure, job)).toBeVisible();
      await expect(faceOf(figure, 'backup')).toBeVisible();
    }
  });
}

test('the taken list still shows the job without a priority once all five have run', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'zpopmin-head', '/r4-03/zpopmin/');
  for (let presses = 0; presses < 5; presses++) await press('Take next')(figure);
  await expect(figure).toHaveAttribute('data-step', '5');
  await expect(figure.locator('[data-stage]').getByText('Taken', { exact: true })).toBeVisible();
  await expect(faceOf(figure, 'job-5')).toBeVisible();
});

for (const width of [320, 390, 560, 600]) {
  test(`the ZPOPMIN label stays clear of five taken jobs at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 664 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const figure = await openFigure(page, 'zpopmin-head', `/r4-03/zpopmin/?zpopmin-head=1.add-0${'.pop'.repeat(5)}`);
    await expect(figure).toHaveAttribute('data-step', '6');
    const takeSnapshot = await snapshotsOf(page, 'zpopmin-head');
    expect((await takeSnapshot()).layoutFaults).toEqual([]);
    await expect(figure.locator('[data-stage]').getByText('ZPOPMIN', { exact: true })).toBeVisible();
  });
}

test('picking up a job in a folded line leaves every job where it is', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'ladder', `/r4-03/?ladder=1${'.enqueue-1'.repeat(8)}`);
  await expect(figure).toHaveAttribute('data-step', '8');
  const lefts = () =>
    figure
      .locator('[data-job]')
      .evaluateAll((jobs) => jobs.map((job) => [job.dataset.job, job.getBoundingClientRect().x]));
  const before = await lefts();
  await hold(figure.getByRole('slider', { name: 'Priority of report' }));
  await expect(figure.locator('.verdict')).toHaveCount(0);
  expect(await lefts()).toEqual(before);
  await page.mouse.up();
});

for (const { id, crowded } of FIGURES.filter((figure) => figure.crowded.length > 0)) {
  test(`${id} is cleanly laid out when it is crowded, from 280 px up`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const figure = await openFigure(page, id, `/embed/${id}/`);
    const takeSnapshot = await snapshotsOf(page, id);
    for (const width of [280, 302, 372, 520, 660, 758]) {
      await figure.locator('[data-stage]').evaluate((stage, px) => (stage.style.width = `${px}px`), width);
      for (const state of ['', ...crowded]) {
        await showFigure(page, id, `1${state}`);
        await expect(figure).toHaveAttribute('data-step', String(state.split('.').length - 1));
        expect.soft((await takeSnapshot()).layoutFaults, `1${state} at ${width} px`).toEqual([]);
      }
    }
  });
}

for (const [id, path, state, width, heading, neighbour] of [
  ['zpopmin', '/r4-03/zpopmin/', '1.busy', 1366, 'Last 4 of 5 taken', '.verdict'],
  ['zpopmin', '/r4-03/zpopmin/', '1.busy', 390, 'Last 3 of 5 taken', '.verdict'],
  ['zpopmin', '/r4-03/zpopmin/', `1.busy.add-3${'.pop'.repeat(5)}`, 360, 'Last 3 of 10', '.verdict'],
  ['smallest-first', '/', '1.run.run.run.run', 320, 'Last 3 of 4', '.speech > p'],
  ['zpopmin-head', '/r4-03/zpopmin/', `1${'.add-0.pop'.repeat(10)}`, 390, 'Last 5 of 10', '.line-platform'],
] as const) {
  test(`${id} says that its list of taken jobs is truncated, in a heading that fits at ${width} px`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height: 664 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const figure = await openFigure(page, id, `${path}?${id}=${state}._end`);
    const label = figure.getByText(heading, { exact: true });
    await expect(label).toBeVisible();
    const box = await label.boundingBox();
    expect(box.x + box.width).toBeLessThan((await figure.locator(neighbour).boundingBox()).x);
  });
}

test('a paused queue’s worker finishes its job, and then only sweeps until the queue resumes', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'upsert', '/r4-02/upsert-no-duplicates/');
  const running = figure.locator('[data-job="other job"]');
  const worker = figure.locator('.cast-worker [data-mood]').last();
  await press('Boot a server')(figure);
  await option(flip('Queue paused'))(figure);
  await expect(figure.locator('.card-status')).toContainText('The queue is paused');
  await expect(worker).toHaveAttribute('data-mood', 'busy');
  await expect(running).toHaveCount(1);

  await press('Finish job')(figure);
  await expect(figure.getByRole('button', { name: 'Finish job' })).toBeDisabled();
  await figure.getByRole('slider', { name: 'now' }).fill('95');
  await expect(figure.locator('.card-status')).toContainText('has moved digest to the wait list');
  await expect(worker).toHaveAttribute('data-mood', 'asleep');
  await expect(running).toHaveCount(0);

  await press('Boot a server')(figure);
  await expect(figure.locator('[data-goal="duplicate"]')).toHaveAttribute('data-reached');
  await option(flip('Queue paused'))(figure);
  await expect(worker).toHaveAttribute('data-mood', 'busy');
});
