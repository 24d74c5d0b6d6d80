/** The inspector: what an engineer with a queue in production does there. */
import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

test.use({ timezoneId: 'America/New_York', contextOptions: { reducedMotion: 'reduce' } });

const input = (page: Page): Locator => page.getByLabel('What you have from your queue');
const headline = (page: Page): Locator => page.getByRole('status').first();
const elements = (page: Page): Locator => page.locator('li[data-member]');
const members = (page: Page): Promise<(string | null)[]> =>
  elements(page).evaluateAll((items) => items.map((item) => item.getAttribute('data-member')));
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

test.beforeEach(({ page }) => page.goto('/inspect/'));

test('an incident: who is next and why, what is wrong, what to ask, and each key', async ({ page }) => {
  await press(page, 'an incident');
  await expect(headline(page)).toHaveText('newsletter-9001 runs next.');
  await expect(page.getByText('reset-ada, the first of prioritized, has to wait until then.')).toBeVisible();
  await expect(page.getByText('the time in the paste')).toBeVisible();
  expect(await members(page)).toEqual(['newsletter-9003', 'newsletter-9002', 'newsletter-9001']);
  await expect(elements(page).last()).toHaveAttribute('data-head');

  const trouble = (name: string): Locator =>
    page.getByRole('listitem').filter({ has: page.getByRole('heading', { name, exact: true }) });
  await expect(trouble('Missing lock').getByRole('link')).toHaveAttribute('href', '/field-notes/#stalled-jumps');
  await trouble('Overdue').getByRole('button', { name: 'Show only these' }).click();
  await expect(elements(page)).toHaveCount(1);
  await expect(elements(page)).toContainText('reminder-8');
  await expect(elements(page)).toContainText('from now10 min ago');
  await press(page, 'emq:mail:prioritized (2)');
  await expect(elements(page).first()).toContainText('tier1arrival17');
  await expect(page.getByText('redis-cli XREVRANGE emq:mail:events + - COUNT 1')).toBeVisible();
});

test('one score is read every way that makes sense, the likeliest first', async ({ page }) => {
  await input(page).fill('6990432092160003');
  await expect(headline(page)).toContainText('most likely a delayed job’s score: 2024-01-30T21:01:00.000Z');
  const readings = page.locator('li[data-reading]');
  await expect(readings).toHaveCount(2);
  await expect(readings.first()).toContainText('On your clock: 2024-01-30 16:01:00.000 −05:00');
  await expect(readings.last()).toContainText(`tier ${Math.floor(6990432092160003 / 2 ** 32)}`);
});

test('a set without its command can be read as what it is', async ({ page }) => {
  await input(page).fill('1) "a"\n2) "4294967313"\n3) "b"\n4) "8589934599"');
  await expect(headline(page)).toContainText('a runs next, if wait is empty');
  await expect(elements(page).first()).toContainText('tier1');
  await press(page, 'delayed');
  await expect(elements(page).first()).toContainText('UTC1970-01-01T00:17:28.576Z');
});

test('what was pasted is there again when the reader comes back from a link', async ({ page }) => {
  await input(page).fill('> LINDEX emq:mail:wait -1\n"welcome"');
  await page.getByRole('link', { name: 'How this works' }).first().click();
  await expect(page).toHaveURL(/zpopmin/);
  await page.goBack();
  await expect(headline(page)).toHaveText('welcome runs next, if the queue is not paused.');
});

test('who goes back from a colleague’s link finds what was there before; a link that was cut says so', async ({
  page,
}) => {
  await input(page).fill('4294967297');
  await press(page, 'Copy link');
  await expect(page.getByText('Copied', { exact: true })).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await input(page).fill('> LINDEX emq:mail:wait -1\n"mine"');
  await page.evaluate((hash) => {
    location.hash = hash;
  }, new URL(link).hash);
  await expect(headline(page)).toContainText('tier 1, arrival 1');
  await page.goBack();
  await expect(headline(page)).toContainText('mine runs next');
  await page.goto(link.slice(0, -4));
  await expect(page.getByRole('alert')).toHaveText(/^This link could not be read/);
});

test('junk keeps what was typed, and names the line', async ({ page }) => {
  const junk = 'what is this?\nno idea at all';
  await input(page).fill(junk);
  await expect(headline(page)).toHaveText(/^Line 1: /);
  await expect(input(page)).toHaveValue(junk);
  await expect(elements(page)).toHaveCount(0);
});

test('the answers go on to others: by link, with ids replaced, as a report, to the playground', async ({ page }) => {
  const copied = async (what: string): Promise<string> => {
    await press(page, `Copy ${what}`);
    await expect(page.getByText('Copied', { exact: true })).toBeVisible();
    const text = await page.evaluate(() => navigator.clipboard.readText());
    await expect(page.getByText('Copied', { exact: true })).toBeHidden();
    return text;
  };
  await press(page, 'an incident');
  await expect(page.getByText('What you copy holds the ids of the jobs')).toBeVisible();
  const link = await copied('link');
  await press(page, 'replaced');
  const report = await copied('report');
  expect(report).toContain('runs next.** It is at the right end of `wait`');
  expect(report).not.toContain('newsletter');

  await page.getByRole('link', { name: 'Open in playground' }).click();
  await expect(page).toHaveURL(/\/playground\/#/);
  await expect(page.locator('main')).toContainText('job-8');
  await expect(page.locator('main')).not.toContainText('reset-ada');

  await page.goto(link);
  await expect(headline(page)).toHaveText('newsletter-9001 runs next.');
  await input(page).fill('> LINDEX emq:mail:wait -1\n"mine"');
  await page.reload();
  await expect(headline(page)).toHaveText('mine runs next, if the queue is not paused.');
});

test('a file is dropped', async ({ page }) => {
  const transfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File(['[["a",4294967297],["b",4294967298]]'], 'reply.json'));
    return data;
  });
  await expect(input(page)).toBeEnabled();
  await input(page).dispatchEvent('drop', { dataTransfer: transfer });
  await expect(headline(page)).toContainText('a runs next');
});

test('a file is opened, and its 100,000 lines can be walked through; pasted, they are read to the last', async ({
  page,
}) => {
  const lines = Array.from({ length: 50_000 }, (_, at) => `job-${at}\n${2 ** 32 * (1 + (at % 4)) + at + 1}`).join('\n');
  await expect(input(page)).toBeEnabled();
  await page.getByLabel('Or open a file').setInputFiles({
    name: 'reply.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from(lines),
  });
  await expect(headline(page)).toContainText('job-0 runs next');
  await expect(page.getByText(`all ${lines.length} characters are read`)).toBeVisible();
  await expect(elements(page)).toHaveCount(100);
  await expect(page.getByText('1 to 100 of 50000')).toBeVisible();
  await press(page, 'Next 100');
  await expect(page.getByText('101 to 200 of 50000')).toBeVisible();
  await page.getByLabel('Page, of 500').fill('500');
  await expect(elements(page).last()).toHaveAttribute('data-member', 'job-49999');
  expect(
    await elements(page)
      .last()
      .evaluate((item) => (item as HTMLLIElement).value),
  ).toBe(50_000);

  await press(page, 'Clear');
  await page.evaluate((text) => navigator.clipboard.writeText(text), `${lines}\nlast\n4294967296`);
  await input(page).press('Control+V');
  await expect(headline(page)).toContainText('last runs next');
});

test('what is pasted behind a long text is read with it, and takes its place where all was selected', async ({
  page,
}) => {
  const paste = async (text: string): Promise<void> => {
    await page.evaluate((clip) => navigator.clipboard.writeText(clip), text);
    await input(page).press('Control+V');
  };
  const jobs = Array.from({ length: 1500 }, (_, at) => `${2 * at + 1}) "job-${at}"\n${2 * at + 2}) "${at + 1}"`);
  await expect(input(page)).toBeEnabled();
  await paste(`> ZRANGE emq:mail:delayed 0 -1 WITHSCORES\n${jobs.join('\n')}`);
  await expect(headline(page)).toContainText('job-0 runs next');
  await paste('> LRANGE emq:mail:wait 0 -1\n1) "urgent"');
  await expect(headline(page)).toContainText('urgent runs next');
  await expect(page.getByText('Only the beginning is shown here')).toBeVisible();
  await input(page).press('Control+A');
  await paste('> LRANGE emq:mail:wait 0 -1\n1) "other"');
  await expect(headline(page)).toContainText('other runs next');
  await expect(input(page)).toHaveValue(/"other"$/);
});

test('works by keyboard alone', async ({ page }) => {
  await expect(input(page)).toBeEnabled();
  await input(page).focus();
  await page.keyboard.type('4294967297');
  await expect(headline(page)).toContainText('tier 1, arrival 1');
  for (const name of ['one score', 'Sidekiq’s retries', 'a prioritized set', 'a delayed set']) {
    await page.keyboard.press('Shift+Tab');
    await expect(page.getByRole('button', { name, exact: true })).toBeFocused();
  }
  await page.keyboard.press('Enter');
  await expect(headline(page)).toContainText('imported runs next');
});

test('is accessible with answers on it in both themes, and fits 320 px', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await press(page, 'an incident');
  await expect(elements(page)).toHaveCount(3);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    await expectNoAxeViolations(page);
  }
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('one line says what is missing', async ({ page }) => {
    await expect(page.locator('noscript p')).toHaveText('To read what is pasted, this page needs JavaScript.');
    await expect(input(page)).toBeDisabled();
  });
});
