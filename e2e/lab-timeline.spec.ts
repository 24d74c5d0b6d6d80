import type { Locator } from '@playwright/test';
import { COLOURS, expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

test('a reader explores a run on the timeline and adds a fault', async ({ page }) => {
  const view = page.getByRole('group', { name: 'Timeline' });
  const button = (name: string): Locator => view.getByRole('button', { name, exact: true });
  const playhead = view.getByRole('slider', { name: 'Playhead' });
  const worker = button('Add a fault to worker-b.js');
  const faultTime = view.getByLabel('At (seconds)');
  async function timeUnderPointer(): Promise<number> {
    await worker.click();
    const seconds = Number(await faultTime.inputValue());
    await page.keyboard.press('Escape');
    await expect(faultTime).toHaveCount(0);
    return seconds;
  }

  await page.goto('/lab/?example=killed-worker');
  await expect(page.getByRole('textbox', { name: 'Code of worker-a.js' })).toBeVisible();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await button('video-1 #1').click();
  await expect(view.getByRole('group', { name: 'Selected job' })).toContainText('worker-a.js was killed');
  await expect(view.getByRole('link', { name: 'A stalled job runs twice' })).toBeVisible();
  await expectNoAxeViolations(page);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expectNoAxeViolations(page, COLOURS);

  const completed = view.getByRole('list', { name: 'bull:course-videos-demo:completed' }).getByRole('listitem');
  await playhead.press('End');
  await expect(completed).toHaveCount(4);
  await playhead.press('Home');
  await expect(completed).toHaveCount(0);

  const fitted = await timeUnderPointer();
  await button('Zoom in').click();
  const zoomed = await timeUnderPointer();
  expect(zoomed / fitted).toBeCloseTo(0.5, 1);
  await worker.dragTo(worker, { targetPosition: { x: 10, y: 10 } });
  expect(await timeUnderPointer()).toBeGreaterThan(zoomed);

  await page.keyboard.press('Enter');
  await view.getByRole('combobox', { name: 'Fault' }).selectOption('Freeze');
  await faultTime.fill('12');
  await faultTime.press('Enter');
  await expect(view.getByRole('img', { name: 'frozen for 1 min at 12 s' })).toBeVisible();

  await page.setViewportSize({ width: 320, height: 700 });
  await button('Table').click();
  await expect(view.getByRole('row', { name: /video-1 #1 active, then stalled .* worker-a.js/ })).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await expectNoAxeViolations(page);
});
