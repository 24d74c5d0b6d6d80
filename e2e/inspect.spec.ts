import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { Queue } from 'bullmq';
import { LIMITS } from '#engine/diagnosis/parse/limits.ts';
import { fromFragment, toFragment } from '#engine/diagnosis/share/link.ts';
import { findRedisCli, RealRedis } from '#tests/helpers/real-redis.ts';
import { readList } from '#tests/released/releases.ts';
import { COLOURS, expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

test.use({ timezoneId: 'America/New_York', reducedMotion: 'reduce' });

const input = (page: Page): Locator => page.getByLabel('your queue');
const headline = (page: Page): Locator => page.getByRole('status').first();
const elements = (page: Page): Locator => page.locator('li[data-member]');
const members = (page: Page): Promise<(string | null)[]> =>
  elements(page).evaluateAll((items) => items.map((item) => item.getAttribute('data-member')));
const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
const command = (page: Page): Locator => page.locator('[data-snapshot-command]');
const openSettings = (page: Page): Promise<void> => page.getByText('Change the prefix').click();
const preview = (page: Page): Locator => page.getByRole('region', { name: 'What will be shared' });
const waiting = (id: string): string => `> LRANGE emq:mail:wait 0 -1\n1) "${id}"`;

async function pasteText(page: Page, text: string): Promise<void> {
  await page.evaluate((clip) => navigator.clipboard.writeText(clip), text);
  await expect(input(page)).toBeEnabled();
  await input(page).press('Control+V');
}

async function copy(page: Page, what: string): Promise<string> {
  await press(page, `Copy ${what}`);
  await expect(page.locator('.copy-text', { hasText: `Copy ${what}` })).toContainText('Copied');
  return page.evaluate(() => navigator.clipboard.readText());
}

test.beforeEach(({ page }) => page.goto('/inspect/'));

test('the page’s command diagnoses a real paused queue', { tag: '@quick' }, async ({ page }) => {
  const real = await RealRedis.start();
  const queue = new Queue("ada's mail", real.queueOptions);
  try {
    await queue.pause();
    await queue.add('email', {}, { jobId: 'welcome' });
    await page.getByLabel('Queue name').fill(queue.name);
    await openSettings(page);
    await page.getByLabel('Prefix').fill('emq');
    await page.getByLabel('Connection options').fill(`-s ${real.socketPath}`);
    await page.getByLabel('Redis 6.2').setChecked(real.name.startsWith('Redis 6'));
    const line = await copy(page, 'command');
    expect(line).toContain(real.socketPath);
    expect([await command(page).textContent(), await command(page).innerText()]).toEqual([line, line]);
    await pasteText(
      page,
      execFileSync('sh', ['-c', line.replace('redis-cli', '"$0"'), findRedisCli()], { encoding: 'utf8' }),
    );
  } finally {
    await queue.close();
    await real.stop();
  }
  await expect(headline(page)).toHaveText('The queue is paused.');
  await expect(page.getByText('Problem', { exact: true })).toBeVisible();
  await expect(page.getByRole('figure')).toContainText(/welcome.*Paused/);
});

test('builds commands for Redis 6.2 and Windows, without the password', async ({ page }) => {
  await page.getByLabel('Connection options').fill('-h cache -a hunter2 --bogus');
  await expect(page.getByText('was not understood')).toBeVisible();
  await expect(page.getByRole('main')).not.toContainText('hunter2');
  await openSettings(page);
  await page.getByLabel('Redis 6.2').check();
  await expect(command(page)).toContainText("redis-cli -h cache --askpass EVAL '");
  await press(page, 'Windows PowerShell');
  await expect(command(page)).toHaveText('redis-cli -h cache --askpass --eval queue-snapshot.lua bull:my-queue:meta');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'Download script')]);
  expect(readFileSync(await download.path(), 'utf8')).toBe(
    readFileSync('src/engine/diagnosis/snapshot/snapshot.lua', 'utf8'),
  );
});

test('the command expands for reading', async ({ page }) => {
  const { height } = await command(page).boundingBox();
  await press(page, 'Expand');
  expect((await command(page).boundingBox()).height).toBeGreaterThan(3 * height);
});

test('a link fills in the queue but not the server', async ({ page }) => {
  await page.goto(`/inspect/#${await toFragment(`other.example:6380${waiting('a')}`, 1)}`);
  await expect(page.getByLabel('Queue name')).toHaveValue('mail');
  await expect(command(page)).not.toContainText('other.example');
});

test('the caveat under the headline sets a key’s name as code', async ({ page }) => {
  await input(page).fill(
    readFileSync('src/engine/diagnosis/testing/snapshots/rate-limit-without-a-worker.txt', 'utf8'),
  );
  const caveat = page.getByText('can’t confirm that a worker is running');
  await expect(caveat.getByRole('code')).toHaveText(['stalled-check', 'skipStalledCheck']);
  await expect(caveat).not.toContainText('`');
});

test('a queue is only called healthy if every vital sign is fine', async ({ page }) => {
  const signs = page.getByRole('list', { name: 'Vital signs' }).getByRole('listitem');
  await press(page, 'Healthy queue');
  await expect(headline(page)).toHaveText('The queue looks healthy.');
  await expect(page.locator('.inspector-verdict')).toContainText(
    /last 3 min \d+ s, so earlier lateness wouldn’t show\. A snapshot can’t see wrong results/,
  );
  await expect(signs).toHaveText(Array(6).fill(/Fine\./));
  expect(await copy(page, 'report')).toContain('- Jobs succeed: **fine**.');

  await input(page).fill(`${await input(page).inputValue()}\nError: job stalled more than allowable limit`);
  await expect(headline(page)).toContainText('stalled');
  await expect(page.getByText('Healthy', { exact: true })).toHaveCount(0);

  await input(page).fill(readFileSync('src/engine/diagnosis/testing/snapshots/refused-writes.txt', 'utf8'));
  await expect(headline(page)).toContainText('No known cause was found');
  await expect(signs.filter({ hasText: 'Redis accepts writes' })).toContainText('Unknown.');

  await press(page, 'Starved jobs');
  await expect(signs.filter({ hasText: 'Jobs start promptly' })).toContainText(/Worrying\..*waited 11 min/);
});

test('both steps fit on a laptop’s first screen', async ({ page }) => {
  await expect(page.locator('.inspector-steps')).toBeInViewport({ ratio: 1 });
});

for (const width of [390, 1440]) {
  test(`a paste reveals the answer and keeps the focus at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 700 });
    await pasteText(page, waiting('welcome'));
    await expect(headline(page)).toContainText('welcome is next');
    await expect(headline(page)).toBeInViewport({ ratio: 1 });
    await expect(input(page)).toBeFocused();
    await expect(input(page)).toBeInViewport();
  });
}

test('a partial paste offers a snapshot and fills in the unedited fields', async ({ page }) => {
  await openSettings(page);
  await page.getByLabel('Prefix').fill('mine');
  await input(page).fill(`cache:6380${waiting('welcome')}`);
  await expect(page.getByText('The queue may be paused.')).toBeVisible();
  await press(page, 'Take a snapshot');
  await expect(page.getByLabel('Queue name')).toBeFocused();
  await expect(command(page)).toHaveText(/^redis-cli -h cache -p 6380 [^]* mine:mail:meta$/);
});

test('lists elements in Redis’s order, decodes them and filters them', async ({ page }) => {
  await press(page, 'Partial paste');
  await expect.poll(() => members(page)).toEqual(['newsletter-3', 'newsletter-2', 'newsletter-1']);
  await expect(elements(page).last()).toHaveText('1st newsletter-1 next in line');
  await press(page, 'bull:mail:delayed (2)');
  await press(page, 'Overdue (1)');
  await expect(elements(page)).toHaveText([/reminder-8.*10 min ago/]);
});

test('released links list the same elements', async ({ page }) => {
  const links = readList('links').filter(({ release }) => release === 'b10281a');
  const describeLists = (): Promise<string[]> =>
    page.locator('.inspector ol[data-key]').evaluateAll((lists) =>
      lists.map((list) => {
        const items = Array.from(list.querySelectorAll('li'), ({ dataset }) =>
          [dataset['member'], dataset['score']].filter(Boolean).join('='),
        );
        return `${list.dataset['key']}: ${items.join(', ')}`;
      }),
    );
  for (const { link, keys } of links.filter((each) => each.link.startsWith('/inspect/'))) {
    await page.goto(link);
    await expect.poll(describeLists).toEqual(keys);
    await expect(page.getByRole('alert')).toHaveCount(0);
  }
});

test('decodes a lone score, most likely reading first', async ({ page }) => {
  await input(page).fill('6990432092160003');
  await expect(headline(page)).toContainText('most likely a delayed job’s score: 2024-01-30T21:01:00.000Z');
  await expect(page.locator('li[data-reading]')).toContainText([
    '2024-01-30 16:01:00.000 −05:00',
    `priority ${Math.floor(6990432092160003 / 2 ** 32)}`,
  ]);
});

test('the reader can choose how to read unnamed scores', async ({ page }) => {
  await input(page).fill('1) "a"\n2) "4294967313"\n3) "b"\n4) "8589934599"');
  await expect(elements(page).first()).toContainText('tier1');
  await press(page, 'delayed');
  await expect(elements(page).first()).toContainText('UTC1970-01-01T00:17:28.576Z');
});

test('offers no link for errors that it can’t explain', async ({ page }) => {
  await input(page).fill('> INCR a\n(error) ERR first surprise\n> INCR b\n(error) ERR second surprise');
  await expect(headline(page)).toContainText('second surprise');
  await expect(page.getByText('The inspector has no explanation for this error.')).toHaveCount(2);
  await expect(page.getByRole('link', { name: 'Read the explanation' })).toHaveCount(0);
});

test('going back from a lesson or a shared link restores the paste', async ({ page }) => {
  await input(page).fill(waiting('theirs'));
  await page.getByLabel('Redact').uncheck();
  const link = await copy(page, 'link');
  await input(page).fill(waiting('mine'));
  await page.getByRole('link', { name: 'Read the explanation' }).first().click();
  await expect(page).toHaveURL(/zpopmin/);
  await page.goBack();
  await expect(headline(page)).toContainText('mine is next');
  await page.goto(link);
  await expect(headline(page)).toContainText('theirs is next');
  await page.goBack();
  await expect(headline(page)).toContainText('mine is next');
  await page.goto(link.slice(0, -4));
  await expect(page.getByRole('alert')).toHaveText(/^This link could not be read/);
});

test('restores each text that Clear, a sample or a file replaced, even after a reload', async ({ page }) => {
  const restore = page.getByRole('button', { name: 'Restore text' });
  await expect(restore).toBeDisabled();
  await pasteText(page, waiting('first'));
  for (const name of ['Clear', 'Starved jobs', 'One score', 'Clear']) await press(page, name);
  await pasteText(page, waiting('second'));
  await page
    .getByLabel('Or open a file')
    .setInputFiles({ name: 'reply.txt', mimeType: 'text/plain', buffer: Buffer.from(waiting('file')) });
  await expect(headline(page)).toContainText('file is next');
  await press(page, 'Clear');
  await page.reload();
  await expect(restore).toBeEnabled();
  for (const id of ['file', 'second', 'first', 'file']) {
    await restore.press('Enter');
    await expect(headline(page)).toContainText(`${id} is next`);
    await expect(restore).toBeFocused();
  }
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('LRANGE');
});

test('restores a paste that a link replaced, but never the link’s text', async ({ page }) => {
  await input(page).fill(waiting('theirs'));
  const link = await copy(page, 'link');
  await input(page).fill(waiting('mine'));
  await page.goto(link);
  await expect(headline(page)).toContainText('job-1 is next');
  await page.reload();
  await expect(headline(page)).toContainText('job-1 is next');
  await press(page, 'Clear');
  await press(page, 'Restore text');
  await expect(input(page)).toHaveValue(waiting('mine'));
  await expect(page.getByRole('button', { name: 'Restore text' })).toBeDisabled();
});

test('Ctrl+Z undoes a deletion, Clear and a sample', async ({ page }) => {
  await pasteText(page, waiting('mine'));
  await input(page).press('Control+A');
  await input(page).press('Delete');
  await input(page).press('Control+Z');
  await expect(input(page)).toHaveValue(waiting('mine'));
  for (const name of ['Clear', 'Starved jobs']) {
    await press(page, name);
    await expect(input(page)).not.toHaveValue(waiting('mine'));
    await input(page).press('Control+z');
    await expect(input(page)).toHaveValue(waiting('mine'));
  }
});

test('keeps unrecognised text and names the line', async ({ page }) => {
  const junk = 'what is this?\nno idea at all';
  await input(page).fill(junk);
  await expect(headline(page)).toHaveText('This text was not recognised.');
  await expect(page.getByText(/^Line 1: /)).toBeVisible();
  await expect(input(page)).toHaveValue(junk);
});

test('a refused file or paste loses nothing', async ({ page }) => {
  await input(page).fill(waiting('mine'));
  await page
    .getByLabel('Or open a file')
    .setInputFiles({ name: 'jobs.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7') });
  await expect(page.getByRole('alert')).toContainText('it is a PDF');
  await pasteText(page, 'a\n'.repeat(LIMITS.lines + 1));
  await expect(page.getByRole('alert')).toContainText('over the limit');
  await expect(input(page)).toHaveValue(waiting('mine'));
  await expect(headline(page)).toContainText('mine is next');
});

test('a parser failure replaces the previous answer', async ({ page }) => {
  await input(page).fill(waiting('first'));
  await expect(headline(page)).toContainText('first is next');
  await page.workers()[0]!.evaluate('Array.prototype.toSorted = () => { throw new Error("parser bug") }; 0');
  await input(page).fill(waiting('second'));
  await expect(page.getByRole('alert')).toContainText('parser bug');
  await expect(headline(page)).toHaveText('The inspector could not read this input.');
  await expect(elements(page)).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Copy link' })).toHaveCount(0);
});

test('a worker that fails to load can be retried', async ({ page }) => {
  await page.route(/\/worker-[^/]*\.js$/, (route) => route.abort(), { times: 1 });
  await input(page).fill(waiting('mine'));
  await expect(page.getByRole('alert')).toContainText('could not be downloaded');
  await press(page, 'Try again');
  await expect(headline(page)).toContainText('mine is next');
});

test('copies omit a private log line by default, and the preview shows it once redaction is unticked', async ({
  page,
}) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await input(page).fill(
    '2026-12-31T09:00:00Z INF Job counts { waiting: 64, active: 0 }\n' +
      '2026-12-31T09:00:01Z ERR sign-in refused for <b>user@example.com</b> with password made-up',
  );
  const linked = await fromFragment((await copy(page, 'link')).split('#')[1]);
  for (const text of [linked.text, await copy(page, 'report'), await copy(page, 'what was read')]) {
    expect(text).toContain('64');
    expect(text).not.toMatch(/user@|made-up/);
  }
  await expect(preview(page)).toHaveCount(0);

  await page.getByLabel('Redact').press('Space');
  await expect(preview(page)).toContainText('<b>user@example.com</b>');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(preview(page)).toBeFocused();
  await expectNoAxeViolations(page);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  expect(await preview(page).textContent()).toBe(await copy(page, 'what was read'));

  await page.reload();
  await expect(page.getByLabel('Redact')).toBeChecked();
});

test('the preview never shows the text of an earlier input or setting', async ({ page }) => {
  await input(page).fill(waiting('first'));
  await page.getByLabel('Redact').uncheck();
  await expect(preview(page)).toContainText('first');
  await input(page).fill('1) "second"\n2) "4294967313"');
  await expect(preview(page)).toContainText('second');
  await press(page, 'delayed');
  await expect(preview(page)).toContainText(':delayed');
  // The worker stops replying, so any text that remained would be stale.
  await page.workers()[0].evaluate('self.postMessage = () => {}; 0');
  await page.getByLabel('Redact').check();
  await expect(preview(page)).toHaveText('Preparing the text…');
  await input(page).fill(waiting('third'));
  await expect(preview(page)).toHaveCount(0);
});

test('the playground opens the real ids and data, without credentials, while copies are redacted', async ({ page }) => {
  await input(page).fill(`${waiting('welcome')}\nHSET emq:mail:welcome data '{"to":"ada","password":"hunter2"}'`);
  await expect(page.getByLabel('Redact')).toBeChecked();
  await page.getByRole('link', { name: 'Open in playground' }).click();
  await expect(page).toHaveURL(/\/playground\/#/);
  await expect(page.getByRole('main')).toContainText(/emq:mail:welcome.*ada/);
  await expect(page.getByRole('main')).not.toContainText('hunter2');
});

test('a link warns that it may be redacted, and the reader’s own text does not', async ({ page }) => {
  const note = page.getByText('This data came from a shared link');
  const playground = page.getByText('to try commands on');
  await input(page).fill(waiting('welcome'));
  await expect(playground).toContainText('the unredacted data');
  await expect(note).toHaveCount(0);

  await page.goto(await copy(page, 'link'));
  await expect(headline(page)).toContainText('job-1 is next');
  await expect(note).toContainText(/queue-1 may be aliases.*scores may be rounded.*real names/);
  await expect(playground).toHaveText('Open in playground to try commands on this data.');
  await expectNoAxeViolations(page);

  await input(page).fill(waiting('mine'));
  await expect(playground).toContainText('the unredacted data');
  await expect(note).toHaveCount(0);
});

test('a printed diagnosis omits the link to the unredacted data', async ({ page }) => {
  await input(page).fill(waiting('welcome'));
  const link = page.getByRole('link', { name: 'Open in playground' });
  await expect(link).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await expect(link).toBeHidden();
});

test('reads a dropped file', async ({ page }) => {
  const transfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File(['[["a",4294967297],["b",4294967298]]'], 'reply.json'));
    return data;
  });
  await expect(input(page)).toBeEnabled();
  await input(page).dispatchEvent('drop', { dataTransfer: transfer });
  await expect(headline(page)).toContainText('a is first in line');
});

test('reads and pages through 100,000 lines from a file or a paste', async ({ page }) => {
  const lines = Array.from({ length: 50_000 }, (_, at) => `job-${at}\n${2 ** 32 * (1 + (at % 4)) + at + 1}`).join('\n');
  await expect(input(page)).toBeEnabled();
  await page.getByLabel('Or open a file').setInputFiles({
    name: 'reply.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from(lines),
  });
  await expect(headline(page)).toContainText('job-0 is first in line');
  await expect(page.getByText(`all ${lines.length.toLocaleString('en')} characters are read`)).toBeVisible();
  await expect(elements(page)).toHaveCount(100);
  await expect(page.getByText('1 to 100 of 50000')).toBeVisible();
  await press(page, 'Next 100');
  await expect(page.getByText('101 to 200 of 50000')).toBeVisible();
  await page.getByLabel('Page (1 to 500)').fill('500');
  await expect(elements(page).last()).toHaveAttribute('data-member', 'job-49999');
  expect(
    await elements(page)
      .last()
      .evaluate((item) => (item as HTMLLIElement).value),
  ).toBe(50_000);
  await page.getByText('Show what will be shared').click();
  await expect(page.getByText('Only the first 50,000 characters are shown')).toBeVisible();
  expect(await preview(page).textContent()).toHaveLength(50_000);

  await press(page, 'Clear');
  await page.evaluate((text) => navigator.clipboard.writeText(text), `${lines}\nlast\n4294967296`);
  await input(page).press('Control+V');
  await expect(headline(page)).toContainText('last is first in line');
});

test('a paste is appended to a long text, or replaces it if it is all selected', async ({ page }) => {
  const jobs = Array.from({ length: 1500 }, (_, at) => `${2 * at + 1}) "job-${at}"\n${2 * at + 2}) "${at + 1}"`);
  await expect(input(page)).toBeEnabled();
  await pasteText(page, `> ZRANGE emq:mail:delayed 0 -1 WITHSCORES\n${jobs.join('\n')}`);
  await expect(headline(page)).toContainText('job-0');
  await pasteText(page, '> LRANGE emq:mail:wait 0 -1\n1) "urgent"');
  await expect(elements(page)).toHaveText([/urgent/]);
  await expect(page.getByText('Only the beginning is shown')).toBeVisible();
  await input(page).press('Control+A');
  await pasteText(page, '> LRANGE emq:mail:wait 0 -1\n1) "other"');
  await expect(headline(page)).toContainText('other is next');
  await expect(input(page)).toHaveValue(/"other"$/);
});

test('works by keyboard alone', async ({ page }) => {
  await expect(input(page)).toBeEnabled();
  await input(page).focus();
  await page.keyboard.type('4294967297');
  await expect(headline(page)).toContainText('priority 1, arrival number 1');
  for (const name of ['Or open a file', 'Clear', 'Restore text', 'Starved jobs']) {
    await page.keyboard.press('Tab');
    await expect(page.getByRole('button', { name, exact: true })).toBeFocused();
  }
  await page.keyboard.press('Enter');
  await expect(headline(page)).toContainText('starved');
});

for (const sample of ['Starved jobs', 'Stalled jobs', 'Healthy queue', 'Partial paste']) {
  test(`“${sample}” is accessible in both themes and fits 320 px`, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    await press(page, sample);
    await expect(headline(page)).not.toBeEmpty();
    await expectNoAxeViolations(page);
    await page.emulateMedia({ colorScheme: 'dark' });
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await expectNoAxeViolations(page, COLOURS);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  });
}

test('long names and huge counts fit 320 px', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await press(page, 'Starved jobs');
  const snapshot = await input(page).inputValue();
  await input(page).fill(
    snapshot.replaceAll(/mail|digest/g, 'W'.repeat(200)).replaceAll('"count":3,', '"count":4000000000,'),
  );
  await expect(page.getByRole('figure')).toContainText('+4B more');
  expect(await page.locator('.inspector').evaluate((root) => root.scrollWidth - root.clientWidth)).toBe(0);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('shows the command and says that reading needs JavaScript', async ({ page }) => {
    await expect(page.locator('noscript p')).toHaveText('The inspector needs JavaScript to read your output.');
    await expect(command(page)).toContainText('redis-cli EVAL_RO');
    await expect(input(page)).toBeDisabled();
  });
});

test('shows a plain timestamp as a time, and names a bound in another unit', async ({ page }) => {
  await pasteText(page, 'ZADD reminders 1799668800000 r1\n(integer) 1\nZCOUNT reminders -inf 1799668860\n(integer) 0');
  await expect(headline(page)).toContainText('in seconds, but the scores look like milliseconds');
  await expect(elements(page)).toContainText('2027-01-11T12:00:00.000Z');
});
