/** Behaviour shared by the figures that run BullMQ. */
import type { Locator } from '@playwright/test';
import { ANOTHER_SITE, articleWith } from './another-site.ts';
import { openFigure } from './figures.ts';
import { expect, test, wake } from './fixtures.ts';

const LESSON = '/production/stalled-jobs/';
const RUNTIME = '**/lab-worker.*.js';

test.use({ expectedFaults: new RegExp(`^request: ${ANOTHER_SITE}|Failed to load resource`) });

/** Picks a setting that the build has not run in advance. */
async function chooseShortLock(figure: Locator): Promise<Locator> {
  await figure.getByRole('button', { name: 'Options' }).click();
  const choice = figure.getByRole('group', { name: 'lockDuration' }).getByRole('button', { name: '10 s' });
  await choice.click();
  return choice;
}

test('the first press and the handle need no runtime, and other settings wait for it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const download = Promise.withResolvers<void>();
  await page.route(RUNTIME, (route) => download.promise.then(() => route.continue()));
  const figure = await openFigure(page, 'stalled-job', LESSON);
  const announcement = figure.locator('[aria-live="polite"]');
  await figure.getByRole('button', { name: 'Kill worker A' }).click();
  await expect(announcement).toContainText('53 s');

  const handle = figure.locator('[data-stage]').getByRole('slider');
  for (let press = 0; press < 5; press++) await handle.press('ArrowLeft');
  await expect(handle).toHaveValue('20');
  await expect(announcement).toContainText('28 s');

  await chooseShortLock(figure);
  await expect(announcement).toContainText('Running BullMQ…');
  await expect(figure.getByRole('paragraph').filter({ hasText: 'Running BullMQ…' })).toBeVisible();
  await handle.press('ArrowLeft');
  await expect(handle).toHaveValue('19');
  download.resolve();
  await expect(figure).toHaveAttribute('data-step', '4');
});

test('a failed download keeps the state, and the next attempt works', async ({ page }) => {
  await page.route(RUNTIME, (route) => route.abort(), { times: 1 });
  const figure = await openFigure(page, 'stalled-job', LESSON);
  const choice = await chooseShortLock(figure);
  await expect(figure.getByRole('alert')).toContainText('needs a connection');
  await expect(choice).toHaveAttribute('aria-pressed', 'false');
  await choice.click();
  await expect(choice).toHaveAttribute('aria-pressed', 'true');
});

test('an embed on another site can run BullMQ', async ({ page, baseURL }) => {
  const embed = new URL('/embed/stalled-job/?stalled-job=1.kill.lock-10.interval-10', baseURL);
  const host = await articleWith(`<iframe src="${embed}" width="800" height="700"></iframe>`);
  await page.goto(host.address);
  const figure = page.frameLocator('iframe').locator('figure');
  await wake(figure);
  await expect(figure).toContainText('13 s');
  host.close();
});

test('the sandbox ignores a program sent by another site', async ({ page, baseURL }) => {
  const host = await articleWith(`<iframe src="${new URL('/lab-sandbox.html', baseURL)}"></iframe>`);
  await page.goto(host.address);
  const sandbox = page.mainFrame().childFrames()[0].childFrames()[0];
  // This listener runs after the sandbox’s own, which would have set `worker`.
  await sandbox.evaluate(`addEventListener('message', () => (document.title = worker ? 'started' : 'ignored'))`);
  await page.evaluate(() => frames[0][0].postMessage({ script: '' }, '*', [new MessageChannel().port1]));
  await expect.poll(() => sandbox.title()).toBe('ignored');
  host.close();
});
