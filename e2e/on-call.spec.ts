import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { patch } from '#practice/exercises/exercise.ts';
import { INCIDENTS } from '#practice/on-call/incidents/index.ts';
import { ATTEMPTS } from '#practice/on-call/testing/attempts.ts';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

/** Opening an incident and checking a fix both run a program in the lab. */
const RUN = { timeout: 60_000 };

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).press('Enter');
const step = (page: Page, name: string) => page.getByRole('region', { name, exact: true });
const card = (page: Page, title: string) => page.getByRole('listitem').filter({ hasText: title });

async function storeSolved(page: Page, names: readonly string[]): Promise<void> {
  const goals = names.map((name) => `exercise/${name}`);
  const progress = { version: 2, last: null, pages: { '/on-call/': { read: false, right: [], goals } } };
  await page.addInitScript((text) => {
    // The lab's sandboxed frames have no storage.
    if (window === top) localStorage.progress ??= text;
  }, JSON.stringify(progress));
}

test('on a small phone, a reader takes the last incident from complaint to debrief', async ({ page }) => {
  test.slow();
  const title = 'The auction that wouldn’t end';
  await page.setViewportSize({ width: 320, height: 640 });
  await storeSolved(
    page,
    INCIDENTS.map(({ name }) => name).filter((name) => name !== 'auction'),
  );
  await page.goto('/on-call/');
  await expect(page.getByText('5 of 6 solved')).toBeVisible();
  await page.getByRole('link', { name: title }).press('Enter');
  await expect(page.getByRole('heading', { name: title })).toBeFocused();
  await expect(page.getByRole('group', { name: 'Logs' })).toContainText('bid on lot-17, ends at 20:02', RUN);

  const transcript = page.getByRole('region', { name: 'Transcript' });
  await page.getByRole('textbox', { name: 'Command' }).fill('DEL bull:auctions:delayed');
  await page.keyboard.press('Enter');
  await expect(transcript).toContainText('DEL is a write command');
  await press(page, 'Delayed');
  await expect(transcript).toContainText('due Sat 10 Feb 20:59');
  await press(page, /^lot-17/);
  await expect(transcript).toContainText('1 h 2 min');

  await page.getByRole('radio', { name: /counted again and again/ }).check();
  await press(page, 'Check my diagnosis');
  await expect(step(page, 'Name the cause')).toContainText('Ruled out. That would have moved');
  await expect(page.getByRole('main')).not.toContainText('changeDelay');
  await expectNoAxeViolations(page);
  await page.getByRole('radio', { name: /an hour too long/ }).check();
  await press(page, 'Check my diagnosis');
  await expect(page.locator(':focus')).toContainText('Diagnosed.');

  // The diagnosis is remembered.
  await page.reload();
  const editor = page.getByRole('textbox', { name: /^Code of bids/ });
  await expect(editor).toBeVisible(RUN);
  const result = page.getByRole('status', { name: 'Result' });
  async function check(source: string): Promise<void> {
    await editor.press('ControlOrMeta+a');
    await page.keyboard.insertText(source);
    await press(page, 'Check');
  }
  const starter = readFileSync('src/practice/on-call/incidents/auction/bids.js', 'utf8');
  const fix = starter.replace('job.timestamp', 'Date.now()');
  await check(fix);
  await expect(result).toContainText('It was extended before your fix was deployed.', RUN);
  const rule = 'lot 17 must close within 2 seconds of your deploy';
  await expect(result.getByRole('blockquote')).toContainText(rule);
  await page.getByText('Exact rules').press('Enter');
  await expect(page.getByRole('group').filter({ hasText: 'Exact rules' }).getByText(rule)).toBeVisible();
  const repair =
    'for (const job of await queue.getDelayed()) await job.changeDelay(Math.max(0, job.data.endsAt - Date.now()));';
  await check(fix.replace('// Requests', `${repair}\n// Requests`));
  await expect(result).toContainText(/Solved\..*What we tried/, RUN);

  await press(page, 'Read the debrief');
  await expect(page.getByRole('heading', { name: 'Debrief' })).toBeFocused();
  await expect(step(page, 'Debrief').getByRole('group', { name: /^ZSCORE/ })).toContainText('due Sat 10 Feb 20:59');
  await expect(step(page, 'Your shift is over')).toContainText('You have solved all six incidents.');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await expectNoAxeViolations(page);

  await page.goBack();
  await expect(page.getByRole('link', { name: title })).toBeFocused();
  await expect(card(page, title)).toContainText('Solved');
  await expect(page.getByText('6 of 6 solved')).toBeVisible();
});

test('a fix opened from a file fails with the line where it was killed and the job that it lost', async ({ page }) => {
  test.slow();
  await page.goto('/on-call/#auction');
  await expect(page.getByRole('radio')).toHaveCount(5, RUN);
  await press(page, 'Show me the cause');
  const open = (source: string) =>
    page
      .getByLabel('Open a file')
      .setInputFiles({ name: 'fix.js', mimeType: 'text/javascript', buffer: Buffer.from(source) });
  await open('');
  await expect(page.getByText('fix.js was not opened because it is empty.')).toBeVisible();

  const [, ...edits] = ATTEMPTS.auction!.wrong['removing the job and adding it again']!;
  await open(patch(readFileSync('src/practice/on-call/incidents/auction/bids.js', 'utf8'), ...edits));
  await expect(page.getByText('Opened fix.js.')).toBeVisible();
  await press(page, 'Check');
  await expect(page.getByRole('status', { name: 'Result' })).toContainText('killed after line 23', RUN);
  await expect(page.getByRole('log', { name: 'Console' })).toContainText('killed bids.js after line 23');
  await expect(page.getByRole('button', { name: 'close #lot-19', pressed: true })).toBeVisible();
  await expect(page.getByRole('slider', { name: 'Playhead' })).toHaveAttribute('aria-valuetext', /^1 h 36 min/);
  await expectNoAxeViolations(page);
});

for (const { name, title } of INCIDENTS) {
  test(`${name} opens from a link, and reveals its cause without giving credit`, async ({ page }) => {
    test.slow();
    await page.goto(`/on-call/#${name}`);
    await expect(page.getByRole('heading', { name: title })).toBeVisible();
    await expect(page.getByRole('article', { name: title }).locator('.vignette')).toBeVisible();
    await expect(page.getByRole('radio')).toHaveCount(5, RUN);
    await press(page, 'Show me the cause');
    await press(page, 'Skip to the debrief');

    const links = page.getByRole('list', { name: 'Further reading' }).getByRole('link');
    await expect(links.first()).toBeVisible();
    for (const link of await links.all()) {
      const [path, anchor] = (await link.getAttribute('href'))!.split('#');
      const response = await page.request.get(path!);
      expect(response.ok(), path).toBe(true);
      if (anchor) expect((await response.text()).includes(`id="${anchor}"`), anchor).toBe(true);
    }

    await step(page, 'Debrief').getByRole('link', { name: 'All incidents' }).click();
    await expect(card(page, title)).toContainText('Unsolved');
  });
}

test.describe('without a connection', () => {
  test.use({ hasOwnBrowser: true, expectedFaults: /load|fetch|import/i });

  test('an incident says that it failed to load, and can be tried again', async ({ page, context }) => {
    await page.goto('/on-call/', { waitUntil: 'networkidle' });
    await context.setOffline(true);
    await page.getByRole('link', { name: INCIDENTS[0]!.title }).click();
    await expect(page.getByRole('status').filter({ hasText: 'failed to load' })).toBeVisible();
    await context.setOffline(false);
    await press(page, 'Try again');
    await expect(page.getByRole('group', { name: 'Logs' })).toBeVisible(RUN);
  });
});
