/** What a screen reader is given, tested through roles and live regions. */
import type { Locator } from '@playwright/test';
import { press } from '#course/figures/testing/contract.ts';
import { openFigure } from './figures.ts';
import { expect, test } from './fixtures.ts';

const FIFO = '/r4-03/fifo-within-a-tier/';
const ZPOPMIN = '/r4-03/zpopmin/';

const speechOf = (figure: Locator): Locator => figure.getByRole('status');

test('a command is followed by its reply, and neither is inside a status', async ({ page }) => {
  await page.goto(FIFO);
  const block = page.getByRole('group', { name: 'Redis commands' }).first();
  expect(await block.ariaSnapshot()).toMatch(/INCR pc \(integer\) 1 > ZADD jobs 101 zeta/);
  await expect(page.getByRole('status').filter({ hasText: /INCR|ZADD/ })).toHaveCount(0);
});

test('a question can be found before its code has loaded', async ({ page }) => {
  await page.goto(FIFO);
  const question = page.locator('astro-island[ssr] > [data-predict]').last();
  await expect(question.getByRole('radio').first()).toBeEnabled();
  await expect(question).not.toBeInViewport();
});

test('a long process says that it has begun, and where it is when paused', async ({ page }) => {
  const figure = await openFigure(page, 'zpopmin', ZPOPMIN);
  await press('Busy day')(figure);
  await expect(speechOf(figure)).toHaveText('Playing.');
  await figure.getByRole('button', { name: 'Pause' }).click();
  await expect(speechOf(figure)).not.toHaveText('Playing.');
  await expect(speechOf(figure)).toHaveText(await figure.locator('.card-status > p').first().innerText());
});

test.describe('with reduced motion', () => {
  test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

  test('a new challenge is announced once, after the outcome', async ({ page }) => {
    const figure = await openFigure(page, 'counter-toggle', FIFO);
    await figure.getByRole('switch').click();
    await expect(speechOf(figure)).toHaveText(/^.+\. Next challenge: With the counter on, add the job/);
    await figure.getByRole('switch').click();
    await expect(speechOf(figure)).toContainText('by name');
    await expect(speechOf(figure)).not.toContainText('Next challenge');
  });

  test('a prompt is announced only when it changes', async ({ page }) => {
    const figure = await openFigure(page, 'zpopmin', ZPOPMIN);
    await press('Pop one job')(figure);
    await expect(speechOf(figure)).toHaveText(/reset.* Keep popping until the set is empty\.$/);
    await press('Pop one job')(figure);
    await expect(speechOf(figure)).toContainText('alert');
    await expect(speechOf(figure)).not.toContainText('Keep popping');
  });

  for (const [id, path, slider, keys, order] of [
    ['smallest-first', '/', 'Score of password', ['ArrowDown', 'ArrowDown'], 'password is 4th, ahead of backup'],
    ['fire-time-bits', '/r4-01/score-is-the-fire-time/', 'Due time of report', ['ArrowRight'], 'runs after invoice'],
  ] as const) {
    test(`the slider of ${id} says how the order has changed`, async ({ page }) => {
      const figure = await openFigure(page, id, path);
      for (const key of keys) await figure.getByRole('slider', { name: slider }).press(key);
      await expect(speechOf(figure)).toContainText(order);
    });
  }
});

test('the counter has one switch, although its machine can be clicked too', async ({ page }) => {
  const figure = await openFigure(page, 'counter-toggle', FIFO);
  await expect(figure.getByRole('switch')).toHaveAccessibleName('INCR counter');
  await expect(figure.locator('[data-stage] button:not([tabindex="-1"])')).toHaveCount(0);
});

test('the labels of an axis are not read out', async ({ page }) => {
  const figure = await openFigure(page, 'fire-time-bits', '/r4-01/score-is-the-fire-time/');
  const stage = figure.locator('[data-stage]');
  await expect(stage).toContainText(/21:00:59\.999.*4096 scores/);
  expect(await stage.ariaSnapshot()).not.toMatch(/21:00:59\.999|4096 scores/);
});

test('the tour describes only what its clock can do', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/tour/');
  await expect(figure.locator('figcaption')).toContainText('The worker sleeps throughout.');
});
