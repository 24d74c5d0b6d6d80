/** Follows every way in which typed commands leave the page, and opens the result as another reader. */
import type { Locator, Page } from '@playwright/test';
import { openFigure } from './figures.ts';
import { expect, test, wake } from './fixtures.ts';

const SECRET = 'hunter2';
const PRIVATE_LINES = [
  `REDIS_URL=redis://default:${SECRET}@db:6379`,
  `export REDIS_PASSWORD=${SECRET}`,
  `TYPE = ${SECRET}`,
  SECRET,
  `auth ${SECRET}`,
  `HELLO 3 AUTH default ${SECRET}`,
  `CONFIG SET requirepass ${SECRET}`,
  `ACL SETUSER ann on >${SECRET}`,
  `HELP ${SECRET}`,
  `1706648460.123456 [0 127.0.0.1:5000] "AUTH" "${SECRET}"`,
  `RPUSH emq:mail:wait more | redis-cli -a ${SECRET}`,
  `redis-cli -a ${SECRET} PING`,
  `KEYS bull:* | xargs redis-cli -a ${SECRET} DEL`,
  `redis-cli KEYS '*' -a ${SECRET}`,
  `set -x REDISCLI_AUTH ${SECRET}`,
  `set REDIS_PASSWORD=${SECRET} && node app.js`,
];
const LINES = ['RPUSH emq:mail:wait mine', ...PRIVATE_LINES, 'ZADD mistake'];

const transcriptOf = (page: Page): Locator => page.getByRole('region', { name: 'Transcript' });

async function copy(root: Locator, what: string): Promise<string> {
  const button = root.getByRole('button', { name: `Copy ${what}` });
  const read = (): Promise<string> => root.evaluate(() => navigator.clipboard.readText());
  await root.evaluate(() => navigator.clipboard.writeText(''));
  if (!(await button.isVisible())) await root.getByRole('button', { name: 'Share' }).click();
  await button.click();
  await expect.poll(read).not.toBe('');
  const text = await read();
  expect(text).not.toContain(SECRET);
  return text;
}

/** A new tab has its own sessionStorage, so it knows only what the link says. */
async function openAsRecipient(page: Page, link: string): Promise<Page> {
  const tab = await page.context().newPage();
  await tab.goto(link);
  return tab;
}

async function expectSharedSession(page: Page): Promise<void> {
  await expect(transcriptOf(page)).toContainText('ZADD mistake');
  await expect(transcriptOf(page)).toContainText(/\d+ lines left out/);
  await expect(transcriptOf(page)).not.toContainText(SECRET);
  await expect(page.getByRole('region', { name: 'Keys' })).toContainText('mine');
  expect(page.url()).not.toContain(SECRET);
}

test('the playground shares only commands on data, and keeps the transcript as typed', async ({ page }) => {
  const addresses: string[] = [];
  const recordAddress = (): number => addresses.push(page.url());
  page.on('framenavigated', recordAddress);
  await page.goto('/playground/');
  const playground = page.locator('.playground');
  await wake(playground);
  const command = page.getByRole('textbox', { name: 'Command' });
  for (const line of LINES) {
    await command.fill(line);
    await command.press('Enter');
  }
  const link = await copy(playground, 'link');
  await expect(page).toHaveURL(link);
  expect(await copy(playground, 'as redis-cli script')).toContain('mine');

  await page.reload();
  await expect(transcriptOf(page)).toContainText(`auth ${SECRET}`);
  await page.goto('/glossary/');
  await page.goBack();
  await expect(transcriptOf(page)).toContainText(`auth ${SECRET}`);
  await page.goto('/playground/#3.GET+other._end');
  await expect(transcriptOf(page)).toContainText('GET other');
  await page.goBack();
  await expect(transcriptOf(page)).toContainText(`auth ${SECRET}`);
  page.off('framenavigated', recordAddress);
  expect(addresses.join()).not.toContain(SECRET);

  await expectSharedSession(await openAsRecipient(page, link));
});

test('an old link that holds a password opens unchanged, but doesn’t pass it on', async ({ page }) => {
  await page.goto(`/playground/#3.AUTH+${SECRET}.SET+a+1._end`);
  await expect(transcriptOf(page)).toContainText(`AUTH ${SECRET}`);
  expect(await copy(page.locator('.playground'), 'link')).toContain('SET+a+1');

  const figure = await openFigure(page, 'workshop', `/r4-06/?workshop=3.command-AUTH_20${SECRET}._end`);
  await expect(figure.locator('[data-wire]')).toContainText(`AUTH ${SECRET}`);
  await copy(figure, 'link');
});

test('“Edit and run” takes only commands on data to the playground', async ({ page }) => {
  await page.goto('/r4-03/fifo-within-a-tier/');
  const block = page.getByRole('group', { name: 'Redis commands' }).first();
  await wake(block);
  await block.getByRole('button', { name: 'Edit and run' }).click();
  await block.getByLabel('Commands, one per line').fill(LINES.join('\n'));
  await block.getByRole('button', { name: 'Run', exact: true }).click();
  await block.getByRole('link', { name: 'Open in playground' }).click();
  await expectSharedSession(page);
});

test('the workshop shares only commands on data, and keeps its own steps as typed', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  await figure.getByRole('button', { name: 'Redis', exact: true }).click();
  for (const line of LINES.slice(0, -1)) {
    await figure.getByLabel('redis-cli').fill(line);
    await figure.getByLabel('redis-cli').press('Enter');
  }
  await page.reload();
  await wake(figure);
  await expect(figure.locator('[data-wire]')).toContainText(SECRET);

  const link = await copy(figure, 'link');
  const embed = /src="(.*)"/.exec(await copy(figure, 'embed'))![1]!.replaceAll('&amp;', '&');
  expect(await copy(figure, 'as text')).toMatch(/> RPUSH emq:mail:wait mine[^]*A line was left out/);
  // This is what the "Report a mistake" link asks for. A build without a repository has no such link.
  const reported = await page.evaluate(() => {
    const detail = new URLSearchParams();
    document.dispatchEvent(new CustomEvent('name-states', { detail }));
    return detail.get('workshop');
  });
  expect(reported).toBe(new URL(link).searchParams.get('workshop'));
  await figure.getByRole('link', { name: 'Open in playground' }).click();
  await expect(page.getByRole('region', { name: 'Keys' })).toContainText('mine');
  expect(page.url()).not.toContain(SECRET);

  for (const address of [link, embed]) {
    const received = (await openAsRecipient(page, address)).locator('figure[data-figure="workshop"]');
    await wake(received);
    await expect(received).toContainText('A line was left out');
    await expect(received.locator('ol[data-key="emq:mail:wait"] li[data-member="mine"]')).toBeAttached();
  }
});
