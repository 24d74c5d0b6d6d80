/** The scene in which a reader watches their own queue. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { findLayoutFaults } from './layout-faults.ts';

const PATIENCE = { timeout: 60_000 };
test.slow();

async function check(page: Page, step: number, solution: string, edit = (source: string) => source) {
  await page.goto(`/build/#step-${step}`);
  await expect(page.getByRole('button', { name: 'Check', exact: true })).toBeEnabled();
  const buffer = Buffer.from(edit(readFileSync(`src/practice/build/steps/${solution}/solution.js`, 'utf8')));
  await page.getByLabel('Open a file').setInputFiles({ name: 'mine.js', mimeType: 'text/javascript', buffer });
  await expect(page.getByRole('region', { name: 'Your queue' })).toContainText('zadd');
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  const scene = page.getByRole('figure', { name: /^Your queue at work/ });
  await expect(scene).toBeVisible(PATIENCE);
  return scene;
}

test('shows what the open step asks for before the first check', async ({ page }) => {
  await page.goto('/build/#step-3');
  await expect(page.getByRole('figure', { name: 'What this step asks for' })).toContainText('The worker sleeps');
});

test('plays the reader’s queue after a pass, and again on the closing page', async ({ page }) => {
  const scene = await check(page, 1, 'run-later');
  await expect(scene).toContainText('Each job ran once');
  await scene.getByRole('button', { name: 'Watch it run' }).press('Enter');
  await expect(scene).toContainText('calls take() and gets email', PATIENCE);
  await expect(scene.getByRole('group', { name: 'Your keys' })).toContainText('report');

  await page.goto('/finish/');
  await expect(page.getByRole('figure', { name: 'Your queue, which passes 1 of 6 steps' })).toBeVisible(PATIENCE);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download your queue' }).click();
  expect((await download).suggestedFilename()).toBe('queue.mjs');
});

test('plays a failed race in its failing order, after the diagram', async ({ page }) => {
  const scene = await check(page, 2, 'run-later');
  await expect(page.getByRole('region', { name: 'Result' }).getByRole('figure').first()).toHaveAccessibleName(
    'The failing run',
  );
  await expect(scene).toContainText('Both workers got invoice');
  await expect(scene.locator('[data-job="invoice"]')).toHaveCount(2);
  await expectNoAxeViolations(page);
});

test('plays the case in which a counter expired, with the reader’s keys', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  const scene = await check(page, 5, 'fifo', (source) =>
    source.replace("incr('arrivals');", "$& await redis.expire('arrivals', 60);"),
  );
  await expect(scene).toContainText('alpha was taken before zeta');
  await expect(scene.getByRole('group', { name: 'Your keys' })).toContainText('expires at');
  expect(await scene.evaluate(findLayoutFaults)).toEqual([]);
  await expectNoAxeViolations(page);
});

test('lays out a failed case of five jobs cleanly at 320 px', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  const scene = await check(page, 4, 'priority', (source) => source.replace('Number(priority)', '(priority % 100)'));
  await expect(scene).toContainText('archive was taken before');
  expect(await scene.evaluate(findLayoutFaults)).toEqual([]);
});

test('plays the failure on the closing page if the queue passes no step', async ({ page }) => {
  await check(page, 1, 'run-later', (source) => source.replace('+ delay', '+ delay * 1000'));
  await page.goto('/finish/');
  await expect(page.getByRole('figure', { name: /passes 0 of/ })).toContainText('no worker got it', PATIENCE);
});

for (const [index, solution] of ['sleep', 'priority', 'fifo', 'crashes'].entries()) {
  test(`lays out every moment of step ${index + 3} cleanly at 320 px`, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 700 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const scene = await check(page, index + 3, solution);
    const slider = scene.getByRole('slider', { name: 'Moment' });
    for (let moment = Number(await slider.inputValue()); moment >= 0; moment -= 1) {
      await slider.fill(String(moment));
      expect.soft(await scene.evaluate(findLayoutFaults), `moment ${moment}`).toEqual([]);
    }
  });
}
