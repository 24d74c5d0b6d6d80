/** The numbers that the clock's command compares, as the drawing shows them. */
import { option, press } from '#course/figures/testing/contract.ts';
import type { Locator } from '@playwright/test';
import { centreOf, membersOf, openFigure, openPausedFigure, showFigure, snapshotsOf } from './figures.ts';
import { expect, test } from './fixtures.ts';

const calloutOf = (figure: Locator) => figure.locator('.score-callout');
const readoutOf = (figure: Locator) => figure.locator('.clock-readout');
const sliderOf = (figure: Locator, job: string) => figure.getByRole('slider', { name: `Due time of ${job}` });

test('shows the command’s bound and the head’s score, in both score formats', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  await expect(figure.locator('[data-wire]')).toContainText('1706648595');
  await expect(readoutOf(figure)).toHaveText('now 170664859521:03:15');
  await expect(calloutOf(figure)).toHaveText('welcome: score 1706648460');
  await expect(figure.getByRole('slider', { name: 'now' })).toHaveAttribute('aria-valuetext', '21:03:15');
  await expect(sliderOf(figure, 'welcome')).toHaveAttribute('aria-valuetext', '21:01:00');

  await option(press('EchoMQ scores'))(figure);
  const [head] = await membersOf(figure, 'emq:mail:delayed');
  await expect(calloutOf(figure)).toHaveText(`welcome: score ${head.score}`);
  await expect(figure.locator('[data-wire]')).toContainText('6990432645124095');
  await expect(readoutOf(figure)).toContainText('now 6990432645124095');
});

test('shows a job’s score while it is pointed at, focused or dragged, and only a drag takes a step', async ({
  page,
}) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  const callout = calloutOf(figure);
  await sliderOf(figure, 'invoice').locator('..').hover();
  await expect(callout).toHaveText('invoice: score 1706648550');
  await page.mouse.move(0, 0);
  await expect(callout).toContainText('welcome');

  await sliderOf(figure, 'backup').focus();
  await expect(callout).toHaveText('backup: score 1706648880');
  await page.keyboard.press('Escape');
  await expect(callout).toContainText('welcome');
  await page.keyboard.press('Shift+Tab');
  await expect(callout).toHaveText('survey: score 1706648790');
  await figure.getByRole('button', { name: 'Play' }).focus();
  await expect(callout).toContainText('welcome');
  await expect(figure).toHaveAttribute('data-step', '0');

  const { x, y } = await centreOf(sliderOf(figure, 'survey'));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 50, y + 100, { steps: 3 });
  await expect(figure).toHaveAttribute('data-step', '1');
  await expect(callout).toHaveText(new RegExp(`^survey .+ score ${await sliderOf(figure, 'survey').inputValue()}$`));
  await page.mouse.up();
  await expect(callout).toContainText('welcome');

  // A press that doesn't move the job leaves its callout as it was.
  await sliderOf(figure, 'survey').locator('..').hover();
  await expect(callout).toHaveText(/^survey: score/);
  await page.mouse.down();
  await expect(sliderOf(figure, 'survey')).toBeFocused();
  await expect(callout).toHaveText(/^survey: score/);
  await page.mouse.up();
});

test('the tour’s clock and the wake-up figure show no scores', async ({ page }) => {
  for (const [id, path] of [
    ['clock', '/tour/'],
    ['wake-up', '/embed/wake-up/'],
  ]) {
    await page.goto(path);
    const stage = page.locator(`figure#${id} [data-stage]`);
    await expect(stage).toContainText('welcome');
    await expect(stage).not.toContainText(/\d{10}/);
    await expect(calloutOf(stage)).toHaveCount(0);
  }
});

test.describe('with a fake clock', () => {
  test.use({ hasOwnBrowser: true });

  test('the next head’s score waits until the claimed jobs have landed', async ({ page }) => {
    const figure = await openPausedFigure(page, 'clock', '/r4/');
    await press('Wake worker')(figure);
    const isFalling = async () => (await figure.locator('[data-moving]').count()) > 0;
    await expect.poll(() => page.clock.runFor(100).then(isFalling), { intervals: [0] }).toBe(true);
    await expect(calloutOf(figure)).toHaveCount(0);
    await page.clock.runFor(2000);
    await expect(calloutOf(figure)).toHaveText(/^digest.* score 1706648640$/);
  });
});

test.describe('on a phone', () => {
  test.use({ hasOwnBrowser: true, hasTouch: true, viewport: { width: 390, height: 664 }, reducedMotion: 'reduce' });

  test('a tap shows a job’s score without taking a step, until the reader taps elsewhere', async ({ page }) => {
    const figure = await openFigure(page, 'clock', '/r4/');
    await expect(readoutOf(figure)).toContainText('now 1706648595');
    await expect(calloutOf(figure)).toHaveCount(0);
    await sliderOf(figure, 'invoice').locator('..').tap();
    await expect(calloutOf(figure)).toHaveText('invoice 45 s late score 1706648550');
    await figure.locator('.card-status').tap();
    await expect(calloutOf(figure)).toHaveCount(0);
    await expect(figure).toHaveAttribute('data-step', '0');
  });

  test('no score or bound collides with other text, wherever the clock is', async ({ page }) => {
    const figure = await openFigure(page, 'clock', '/embed/clock/');
    const takeSnapshot = await snapshotsOf(page, 'clock');
    const jobs = ['welcome', 'invoice', 'digest', 'report', 'survey', 'backup'];
    for (const width of [280, 372]) {
      await figure.locator('[data-stage]').evaluate((stage, px) => (stage.style.width = `${px}px`), width);
      for (const scoring of ['seconds', 'echomq'])
        for (let turn = 0; turn < 12; turn++) {
          const state = `1.scoring-${scoring}.drag-${1_706_648_595 + 25 * turn}`;
          await showFigure(page, 'clock', state);
          await sliderOf(figure, jobs[turn % jobs.length]).focus();
          await expect(calloutOf(figure)).toContainText(jobs[turn % jobs.length]);
          expect.soft((await takeSnapshot()).layoutFaults, `${state} at ${width} px`).toEqual([]);
        }
    }
  });
});
