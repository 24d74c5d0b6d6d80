import { readFileSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

/** The text that a lab link carries. */
const contentsOf = (link: string): string =>
  inflateRawSync(Buffer.from(link.split('#')[1]!.split('.')[1]!, 'base64url')).toString();

const SETTINGS = `# The old password was swordfish1
QUEUE_URL=redis://default:swordfish2@db.example:6380
STRIPE_SECRET_KEY="swordfish3"
ADMIN=swordfish4
TOKEN_TTL_MS=4000
`;

const PROGRAM = `import 'dotenv/config';
import Redis from 'ioredis';
if (!process.env.STRIPE_SECRET_KEY) throw new Error('no key');
const fallback = new Redis({ password: process.env.REDIS_PASSWORD ?? 'swordfish5' });
const redis = new Redis(process.env.QUEUE_URL);
console.log(await redis.ping(), await fallback.ping(), process.env.TOKEN_TTL_MS, 'reset-password');
`;

async function expectRunToPrint(page: Page, text: string): Promise<void> {
  await expect(page.getByText('This code came from a link')).toBeVisible();
  await button(page, 'Run').click();
  await expect(page.locator('[data-lab-console]')).toContainText(text, { timeout: 30_000 });
}

test('a lab link gives the same run without the secrets, and the sender keeps them', async ({ page, browser }) => {
  await page.goto('/lab/');
  await expect(button(page, 'Run')).toBeEnabled();
  await button(page, 'Share').click();
  await expect(page.getByText('The link includes all of your code, so check it for secrets.')).toBeVisible();
  await page.keyboard.press('Escape');
  await page.getByLabel('Open a file').setInputFiles([
    { name: 'app.js', mimeType: 'text/plain', buffer: Buffer.from(PROGRAM) },
    { name: '.env', mimeType: 'text/plain', buffer: Buffer.from(SETTINGS) },
  ]);
  await expect(page.getByRole('textbox', { name: /^Code of/ })).toContainText('swordfish5');
  await button(page, 'Share').click();
  const summary = page.getByText('The rest of your code is included');
  await expect(summary).toContainText('the secret in REDIS_PASSWORD');
  await expect(summary).toContainText('QUEUE_URL and STRIPE_SECRET_KEY, the unused setting ADMIN, and the comments');
  await expect(summary).toContainText('The run can differ');
  await expectNoAxeViolations(page);
  await button(page, 'Copy link').click();
  await expect(page.getByText('Copied')).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(contentsOf(link)).not.toContain('swordfish');

  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download .env').click()]);
  expect(readFileSync(await download.path(), 'utf8')).toBe(SETTINGS);
  await page.reload();
  await expect(page.getByRole('textbox', { name: /^Code of/ })).toContainText('swordfish5');

  const colleague = await browser.newPage();
  await colleague.goto(link);
  await expectRunToPrint(colleague, 'PONG PONG 4000 reset-password');
  await colleague.close();
});

test('code pasted into the inspector reaches the lab without its secrets', async ({ page, browser }) => {
  await page.goto('/inspect/');
  await page.getByLabel('your queue').fill(`import Redis from 'ioredis';
const apiKey = 'swordfish1';
const redis = new Redis('redis://default:swordfish2@db.example');
console.log(await redis.ping());`);
  await expect(page.getByText('leaves out the secret in apiKey, and URL logins')).toBeVisible();
  await page.getByRole('link', { name: 'Open in the lab' }).click();
  await page.waitForURL('**/lab/#*');
  expect(contentsOf(page.url())).not.toContain('swordfish');

  const colleague = await browser.newPage();
  await colleague.goto(page.url());
  await expectRunToPrint(colleague, 'PONG');
  await colleague.close();
});
