import type { Locator, Page } from '@playwright/test';
import { parseDuration } from '../src/lib/time.ts';
import { COLOURS, expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

test('a reader explores a run on the timeline and adds a fault', async ({ page }) => {
  const view = page.getByRole('group', { name: 'Timeline' });
  const button = (name: string): Locator => view.getByRole('button', { name, exact: true });
  const playhead = view.getByRole('slider', { name: 'Playhead' });
  const worker = button('Add a fault to worker-b.js');
  const faultTime = view.getByRole('textbox', { name: /^At/ });
  async function timeUnderPointer(): Promise<number> {
    await worker.click();
    const time = parseDuration(await faultTime.inputValue())!;
    await page.keyboard.press('Escape');
    await expect(faultTime).toHaveCount(0);
    return time;
  }

  await page.goto('/lab/?example=killed-worker');
  await expect(page.getByRole('textbox', { name: 'Code of worker-a.js' })).toBeVisible();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await button('video-1 #1').click();
  await expect(view.getByRole('group', { name: 'Selected job' })).toContainText('worker-a.js was killed');
  await expect(view.getByRole('link', { name: 'Stalled jobs' })).toBeVisible();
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
  await view.getByRole('combobox', { name: 'Action' }).selectOption('Freeze');
  await faultTime.fill('soon');
  await button('Add fault').click();
  await expect(faultTime).toHaveAttribute('aria-invalid', 'true');
  await faultTime.fill('12');
  await faultTime.press('Enter');
  await expect(view.getByRole('img', { name: 'frozen for 1 min at 12 s' })).toBeVisible();

  await page.setViewportSize({ width: 320, height: 700 });
  await button('Table').click();
  await expect(view.getByRole('row', { name: /video-1 #1 active, then stalled .* worker-a.js/ })).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await expectNoAxeViolations(page);
});

async function runSource(page: Page, source: string): Promise<Locator> {
  const prelude = `import { FlowProducer, Queue, Worker } from 'bullmq';
    import { setTimeout as sleep } from 'node:timers/promises';
    const connection = {};
    const queue = new Queue('mail', { connection });`;
  await page.goto('/lab/');
  await expect(page.getByRole('textbox', { name: /^Code of/ })).toBeVisible();
  await page
    .getByLabel('Open a file')
    .setInputFiles({ name: 'app.mjs', mimeType: 'text/javascript', buffer: Buffer.from(prelude + source) });
  await expect(page.getByRole('textbox', { name: 'Code of app.mjs' })).toBeVisible();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  return page.getByRole('group', { name: 'Timeline' });
}

test('due times, pauses and parents are drawn, and listed in the table', async ({ page }) => {
  const view = await runSource(
    page,
    `await queue.add('late', {}, { delay: 2000 });
    await new FlowProducer({ connection }).add({ name: 'bind', queueName: 'mail', children: [{ name: 'cover', queueName: 'mail' }] });
    await queue.pause();
    await sleep(8000);
    await queue.resume();
    new Worker('mail', () => sleep(100), { connection });`,
  );
  await expect(view.getByText('overdue 6 s').filter({ visible: true })).toBeVisible();
  await expect(view.getByText('paused 8 s').filter({ visible: true })).toBeVisible();
  await expect(view.getByRole('button', { name: /^cover #\w{4}, child of bind #\w{4}$/ })).toBeVisible();
  await expectNoAxeViolations(page);

  await view.getByRole('button', { name: 'Table' }).click();
  await expect(view.getByRole('row', { name: /late #1 delayed and overdue 2\S* s 8\S* s/ })).toBeVisible();
  await expect(view.getByRole('row', { name: /^cover #\w{4} active .* bind #\w{4}$/ })).toBeVisible();
  await expect(view.getByRole('row', { name: /^bull:mail paused/ })).toBeVisible();
});

test('a schedule is shown in clock time', async ({ page }) => {
  const view = await runSource(
    page,
    `await queue.upsertJobScheduler('nightly', { pattern: '30 2 * * *' });
    new Worker('mail', async () => {}, { connection });`,
  );
  await expect(view).toContainText('The run starts on Tue 30 Jan 2024, 21:00 UTC');
  const playhead = view.getByRole('slider', { name: 'Playhead' });
  await playhead.press('Home');
  await expect(playhead).toHaveAttribute('aria-valuetext', '0 s, Tue 30 Jan 2024, 21:00 UTC');
});

test('the timeline still works after the window has been tiny', async ({ page }) => {
  await page.goto('/lab/');
  await expect(page.getByRole('textbox', { name: /^Code of/ })).toBeVisible();
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  const view = page.getByRole('group', { name: 'Timeline' });
  const playhead = view.getByRole('slider', { name: 'Playhead' });
  await expect(view.locator('.drawing-layout')).toHaveCount(1);
  await page.setViewportSize({ width: 1, height: 650 });
  await expect(view.locator('.drawing-layout')).toHaveAttribute('data-width', '200');
  await page.setViewportSize({ width: 1366, height: 650 });
  await expect(view.locator('.drawing-layout')).not.toHaveAttribute('data-width', '200');
  await playhead.press('Home');
  await expect(playhead).toHaveValue(await playhead.getAttribute('min'));
});
