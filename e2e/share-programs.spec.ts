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
  await expect(page.getByRole('checkbox', { checked: false })).toHaveCount(3);
  await expect(page.getByRole('checkbox', { name: 'Keep swordf… in app.js, line 4' })).toBeVisible();
  await expect(
    page.getByText('From .env, the link leaves out the unused setting ADMIN, and the comments'),
  ).toBeVisible();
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

const PAYLOAD = Buffer.from('{"to":"ann@example.com"}').toString('base64');
const DECODER = `const password = 'swordfish';\nconsole.log(Buffer.from('${PAYLOAD}', 'base64').toString());\n`;

async function openProgram(page: Page, name: string, source: string): Promise<void> {
  await page.getByLabel('Open a file').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(source) });
  await expect(page.getByRole('tab', { name })).toBeVisible();
}

async function copyLink(page: Page): Promise<string> {
  await button(page, 'Copy link').click();
  await expect(page.getByText('Copied')).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

test('the sender keeps a harmless value by keyboard, for that value and that program only', async ({
  page,
  browser,
}) => {
  await page.goto('/lab/');
  await expect(button(page, 'Run')).toBeEnabled();
  await openProgram(page, 'app.js', DECODER);
  const payload = page.getByRole('checkbox', { name: 'Keep eyJ0by… in app.js, line 2' });
  await button(page, 'Share').press('Enter');
  await expect(payload).not.toBeChecked();
  for (const next of [button(page, 'Copy link'), page.getByRole('checkbox', { name: 'Keep swordf…' }), payload]) {
    await page.keyboard.press('Tab');
    await expect(next).toBeFocused();
  }
  await page.keyboard.press('Space');
  const link = await copyLink(page);
  expect(contentsOf(link)).not.toContain('swordfish');
  await payload.uncheck();
  expect(contentsOf(await copyLink(page))).not.toContain(PAYLOAD);

  const editor = page.getByRole('textbox', { name: /^Code of/ });
  const changes: [isStillKept: boolean, change: () => Promise<unknown>][] = [
    [true, () => editor.fill(`${DECODER}// An edit elsewhere.`)],
    [false, () => editor.fill(DECODER.replace(PAYLOAD, `${PAYLOAD}Cg`))],
    [false, () => editor.fill(DECODER)],
    [false, () => page.reload().then(() => expect(editor).toContainText(PAYLOAD))],
    [false, () => openProgram(page, 'other.js', DECODER)],
  ];
  const box = page.getByRole('checkbox', { name: 'Keep eyJ0by…' });
  for (const [isStillKept, change] of changes) {
    await box.check();
    await page.keyboard.press('Escape');
    await change();
    await button(page, 'Share').click();
    await expect(box).toBeChecked({ checked: isStillKept });
    // Ticking the other box twice clears the last “Copied”.
    await page.getByRole('checkbox', { name: 'Keep swordf…' }).dblclick();
    expect(contentsOf(await copyLink(page)).includes(PAYLOAD)).toBe(isStillKept);
  }

  const colleague = await browser.newPage();
  await colleague.goto(link);
  await expectRunToPrint(colleague, '{"to":"ann@example.com"}');
  await colleague.close();
});

test('a downloaded .env opens as settings again, and its password has a box of its own', async ({ page }) => {
  const settings = 'DB_PASSWORD = marmot12\nREDIS_CONN=cache.example:6380,password=Zebrafish42,ssl=True\n';
  const program = `import 'dotenv/config';\nconsole.log(process.env.DB_PASSWORD, process.env.REDIS_CONN);`;
  await page.goto('/lab/');
  await expect(button(page, 'Run')).toBeEnabled();
  await page.getByLabel('Open a file').setInputFiles([
    { name: 'app.js', mimeType: 'text/plain', buffer: Buffer.from(program) },
    { name: 'env', mimeType: 'application/octet-stream', buffer: Buffer.from(settings) },
  ]);
  await expect(page.getByRole('tab', { name: '.env' })).toBeVisible();
  await button(page, 'Run').click();
  await expect(page.locator('[data-lab-console]')).toContainText('marmot12', { timeout: 30_000 });
  await button(page, 'Share').click();
  await page.getByRole('checkbox', { name: 'Keep cache.…' }).check();
  await expect(page.getByRole('checkbox', { name: 'Keep Zebraf…' })).not.toBeChecked();
  const shared = contentsOf(await copyLink(page));
  expect(shared).toContain('cache.example');
  expect(shared).not.toMatch(/marmot12|Zebrafish42/);
});

test('a link that is shown because the clipboard is blocked is withdrawn when the program changes', async ({
  page,
}) => {
  await page.goto('/lab/');
  await expect(button(page, 'Run')).toBeEnabled();
  await page.evaluate(() => void (navigator.clipboard.writeText = () => Promise.reject(new Error('blocked'))));
  await openProgram(page, 'app.js', DECODER);
  const link = page.getByLabel('Your browser blocked the clipboard');
  for (const change of [
    () => page.getByRole('textbox', { name: /^Code of/ }).fill('// Nothing is left.'),
    () => openProgram(page, 'other.js', DECODER),
  ]) {
    await button(page, 'Share').click();
    await button(page, 'Copy link').click();
    await expect(link).toBeVisible();
    await page.keyboard.press('Escape');
    await change();
    await expect(link).not.toBeAttached();
  }
});

test('a long list of values scrolls inside the menu at 320 px, and ends by pointing to the download', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 664 });
  await page.goto('/lab/');
  await expect(button(page, 'Run')).toBeEnabled();
  const lines = Array.from({ length: 60 }, (_, index) => `login({ password: 'pw-${index}' });`);
  await openProgram(page, 'app.js', lines.join('\n'));
  await button(page, 'Share').click();
  await expect(page.getByRole('checkbox', { name: /^Keep/ })).toHaveCount(50);
  await expect(page.getByText('It also replaces 10 other values. To share every value, download')).toBeVisible();
  const list = (await page.getByRole('list', { name: 'The link replaces these values' }).boundingBox())!;
  expect(list.height).toBeLessThan(250);
  expect(list.x).toBeGreaterThanOrEqual(0);
  expect(list.x + list.width).toBeLessThanOrEqual(320);
  await page.getByRole('checkbox', { name: 'Keep pw-49' }).check();
  await expectNoAxeViolations(page);
  expect(contentsOf(await copyLink(page)).match(/pw-\d+/g)).toEqual(['pw-49']);
});

test('code pasted into the inspector reaches the lab without its secrets', async ({ page, browser }) => {
  await page.goto('/inspect/');
  await page.getByLabel('your queue').fill(`import Redis from 'ioredis';
const apiKey = 'swordfish1';
const redis = new Redis('redis://default:swordfish2@db.example');
console.log(await redis.ping());`);
  await expect(page.getByRole('list', { name: 'The link replaces these values' }).getByRole('listitem')).toHaveText([
    'swordf… in main.js, line 2',
    'swordf… in main.js, line 3',
  ]);
  await page.getByRole('link', { name: 'Open in the lab' }).click();
  await page.waitForURL('**/lab/#*');
  expect(contentsOf(page.url())).not.toContain('swordfish');

  const colleague = await browser.newPage();
  await colleague.goto(page.url());
  await expectRunToPrint(colleague, 'PONG');
  await colleague.close();
});
