/** Pressing the clock's axis with a mouse. `touch.spec.ts` does the same with a finger. */
import { press } from '#course/figures/testing/contract.ts';
import type { Locator } from '@playwright/test';
import { centreOf, openFigure, openPausedFigure } from './figures.ts';
import { expect, test, withLargeText } from './fixtures.ts';

const expectTime = (figure: Locator, time: string) =>
  expect(figure.getByRole('slider', { name: 'now', exact: true })).toHaveAttribute('aria-valuetext', time);

/** Moves the mouse to one of the axis's labels, or `offset` px to the right of it. */
async function pointAt(figure: Locator, label: string, offset = 0) {
  const tick = figure.locator('.tick-label').getByText(label, { exact: true }).last();
  await tick.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }));
  const { x, y } = await centreOf(tick);
  await figure.page().mouse.move(x + offset, y);
}

async function clickAt(figure: Locator, label: string, offset = 0) {
  await pointAt(figure, label, offset);
  await figure.page().mouse.down();
  await figure.page().mouse.up();
}

test('a press on the axis brings the clock there, and carries on as a drag that Back undoes', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  await pointAt(figure, '21:06');
  await page.mouse.down();
  await expectTime(figure, '21:06:00');
  await pointAt(figure, '21:02');
  await expectTime(figure, '21:02:00');
  await page.mouse.up();
  await expect(figure.getByRole('slider', { name: 'now', exact: true })).toBeFocused();
  await press('Back')(figure);
  await expectTime(figure, '21:03:15');
});

test('Ctrl-click starts no drag, because a Mac sends no release after it', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  await pointAt(figure, '21:06');
  await page.keyboard.down('Control');
  await page.mouse.down();
  await page.keyboard.up('Control');
  await pointAt(figure, '21:02');
  await expectTime(figure, '21:03:15');
  await page.mouse.up();
  await clickAt(figure, '21:06');
  await expectTime(figure, '21:06:00');
  await expect(figure).toHaveAttribute('data-step', '1');
});

test('Escape cancels a press on the axis', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  await pointAt(figure, '21:06');
  await page.mouse.down();
  await expectTime(figure, '21:06:00');
  await page.keyboard.press('Escape');
  await page.mouse.up();
  await expectTime(figure, '21:03:15');
  await expect(figure.getByRole('button', { name: 'Reset' })).toBeDisabled();
});

test('a click snaps to a nearby due time, and can’t go back past a claim', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'clock', '/r4/');
  await clickAt(figure, '21:04', 8);
  await expectTime(figure, '21:04:00');
  await press('Wake worker')(figure);
  await clickAt(figure, '21:02');
  await expect(figure.locator('.card-status')).toContainText('can’t go back before the last claim');
  await expectTime(figure, '21:04:00');
});

for (const [id, path, label, time] of [
  ['clock', '/tour/', '21:10', '21:10:00'],
  ['clock', '/r4-01/', '21:00', '21:00:00'],
  ['clock', '/embed/clock/', '21:06', '21:06:00'],
  ['cron-or-interval', '/embed/cron-or-interval/', '10:00', 'Monday 10:00'],
]) {
  test(`the axis on ${path} responds to a click, and nothing scrolls sideways`, async ({ page }) => {
    const figure = await openFigure(page, id, path);
    await clickAt(figure, label);
    await expectTime(figure, time);
    expect(await page.locator('html').evaluate((root) => root.scrollWidth - root.clientWidth)).toBe(0);
  });
}

test('the clock stays under the pointer when large text enlarges the drawing', async ({ page }) => {
  await withLargeText(page, async () => {
    const figure = await openFigure(page, 'clock', '/r4/');
    await expect(figure.locator('[data-zoomed]')).toBeVisible();
    await pointAt(figure, '21:06');
    await page.mouse.down();
    await expectTime(figure, '21:06:00');
    await pointAt(figure, '21:02');
    await page.mouse.up();
    await expectTime(figure, '21:02:00');
  });
});

test('the clock stays under the pointer when a phone’s dock shrinks the drawing', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 568 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'clock', '/r4-01/');
  const phrase = page.getByRole('link', { name: 'postpone report to 21:10' });
  await phrase.evaluate((link) => link.scrollIntoView({ block: 'start', behavior: 'instant' }));
  await phrase.click();
  const dock = figure.locator('[data-dock]');
  await expect(dock.locator('[data-stage]')).toHaveCSS('scale', /^0\./);
  await pointAt(dock, '21:06');
  await page.mouse.down();
  await expectTime(figure, '21:06:00');
  await pointAt(dock, '21:02');
  await page.mouse.up();
  await expectTime(figure, '21:02:00');
  expect(await dock.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});

test('the track covers the axis, but not the jobs above it or the area below it', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  const job = figure.getByRole('slider', { name: 'Due time of backup' });
  const { x, y, width, height } = await job.boundingBox();
  await page.mouse.click(x + width / 2, y + height - 1);
  await expect(job).toBeFocused();
  const axis = await figure.locator('.ruler').boundingBox();
  await page.mouse.click(x, axis.y + axis.height + 1);
  await expect(figure).toHaveAttribute('data-step', '0');
  await page.mouse.click(x, axis.y + axis.height - 1);
  await expect(figure).toHaveAttribute('data-step', '1');
});

test('a click on a job’s label in the sweep figure’s axis leaves its clock alone', async ({ page }) => {
  const figure = await openFigure(page, 'sweep-routes', '/r4-01/sweep-on-the-workers-path/');
  const label = figure.locator('.tick-label').last();
  await label.scrollIntoViewIfNeeded();
  const { x, y } = await centreOf(label);
  await page.mouse.click(x, y);
  await expect(figure).toHaveAttribute('data-step', '0');
});

test.describe('with a fake clock', () => {
  test.use({ hasOwnBrowser: true });

  // The slider reads 21:04 throughout this sleep, so a click there must stop Play without changing the value.
  for (const label of ['21:04', '21:08']) {
    test(`a click at ${label} interrupts Play while the clock is moving`, async ({ page }) => {
      const figure = await openPausedFigure(page, 'clock', '/r4/');
      await press('Play')(figure);
      await page.clock.runFor(4100);
      await expect(figure.locator('.card-status')).toContainText('sleeps until survey is due');
      await clickAt(figure, label);
      await page.clock.runFor(3000);
      await expectTime(figure, `${label}:00`);
      await expect(figure.locator('[data-claimed]')).toHaveCount(4);
    });
  }
});
