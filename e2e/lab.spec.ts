import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const editor = (page: Page): Locator => page.getByRole('textbox', { name: /^Code of/ });
const output = (page: Page): Locator => page.locator('[data-lab-console]');
const drafts = (page: Page): Locator => page.getByRole('combobox', { name: 'Your drafts' });

async function expectState(page: Page, state: string): Promise<void> {
  await expect(page.locator('[data-lab-state]')).toHaveAttribute('data-lab-state', state, { timeout: 30_000 });
}

async function run(page: Page, state = 'done'): Promise<void> {
  await button(page, 'Run').click();
  await expectState(page, state);
}

async function type(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.type(source);
}

function openFile(page: Page, name: string, content: string): Promise<void> {
  return page.getByLabel('Open a file').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });
}

test.beforeEach(({ page }) => page.goto('/lab/'));

test(
  'a reader runs the outage, kills the worker and shares the result',
  { tag: '@quick' },
  async ({ page, context }) => {
    // This journey takes most of the default minute even on an idle machine.
    test.slow();
    await run(page);
    await expect(output(page)).toContainText('gave up on email-1');
    await expect(output(page)).toContainText('sent email-6');

    await button(page, 'New fault').click();
    await page.getByRole('group', { name: 'Fault 1' }).getByRole('textbox', { name: 'At' }).fill('9 min');
    await run(page);
    await expect(output(page)).toHaveText('gave up on email-1');
    await button(page, 'Share').click();
    await button(page, 'Copy link').click();
    await expect(page.getByText('Copied')).toBeVisible();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    await page.keyboard.press('Escape');
    await expectNoAxeViolations(page);

    const colleague = await context.newPage();
    await colleague.goto(link);
    await expect(colleague.getByText('This code came from a link')).toBeVisible();
    await expectState(colleague, 'idle');
    await run(colleague);
    await expect(output(colleague)).toHaveText('gave up on email-1');
    await colleague.goto(link.slice(0, -20));
    await expect(colleague.getByText('it was cut short')).toBeVisible();
  },
);

test('an opened file runs alone with the chosen settings, and can be downloaded', async ({ page }) => {
  const source = 'await 0;\nconsole.log(new Date().getFullYear(), new Date().getHours());';
  await openFile(page, 'my clock (1).js', source);
  await run(page);
  await expect(output(page)).toHaveText('2024 21');
  await openFile(page, 'photo.png', 'PNG\0\0');
  await expect(page.getByText('photo.png was not opened')).toBeVisible();

  await button(page, 'Settings').click();
  await page.getByLabel('Start time').fill('2030-06-01T03:00');
  await page.getByLabel('Time zone').fill('Asia/Tokyo');
  await run(page);
  await expect(output(page)).toHaveText('2030 12');

  await button(page, 'Share').click();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    button(page, 'Download my clock (1).js').click(),
  ]);
  expect(download.suggestedFilename()).toBe('my clock (1).mjs');
  expect(readFileSync(await download.path(), 'utf8')).toBe(source);
});

test('a reader adds a process, follows its error, stops it and removes it', async ({ page }) => {
  await button(page, 'Add a process').click();
  await type(page, '// A slash does not open the search.\nmissing();\n');
  await page.keyboard.press('Tab');
  await expect(button(page, 'New fault')).toBeFocused();
  await button(page, 'Process').click();
  await page.getByLabel('File name').fill('extra.js');
  await page.getByRole('tab', { name: 'extra.js' }).press('Home');
  await run(page, 'error');
  await button(page, 'Go to extra.js, line 2').click();
  // An endless loop could reach its limit before Stop is pressed, but backtracking is not counted.
  await page.keyboard.type('/(a+)+b/.test(`a`.repeat(60));');
  await expect(editor(page)).toContainText('(60));missing();');
  await page.keyboard.press('ControlOrMeta+Enter');
  await button(page, 'Stop').click();
  await expectState(page, 'idle');

  await button(page, 'Process').click();
  await button(page, 'Remove this process').click();
  await expect(page.getByRole('tab')).toHaveText(['producer.js', 'worker.js']);
  await button(page, 'Undo').click();
  await expect(editor(page)).toContainText('missing();');
});

test('drafts survive reloads, a second tab, examples and opened files', async ({ page, context }) => {
  await type(page, 'first');
  await button(page, 'Drafts').click();
  const other = await context.newPage();
  await other.goto('/lab/');
  await expect(editor(other)).toHaveText('first');
  await type(other, 'second');
  await expect(drafts(page).getByRole('option', { name: 'Untitled program' })).toHaveCount(2);
  await Promise.all([page.reload(), other.reload()]);
  await expect(editor(page)).toHaveText('first');
  await expect(editor(other)).toHaveText('second');

  await button(page, 'Drafts').click();
  const first = await drafts(page).inputValue();
  await page.goto('/lab/?example=retry-with-backoff');
  await expect(editor(page)).toContainText('A job fails twice');
  await type(page, 'third');
  await page.reload();
  await expect(editor(page)).toHaveText('third');
  await openFile(page, 'mine.js', 'fourth');
  await expect(editor(page)).toHaveText('fourth');
  await button(page, 'Drafts').click();
  await drafts(page).selectOption(first);
  await button(page, 'Delete draft').click();
  await button(page, 'Undo').click();
  await expect(editor(page)).toHaveText('first');
});

test('a new program starts blank, and the previous one stays in the drafts', async ({ page }) => {
  await button(page, 'New fault').click();
  await button(page, 'Drafts').click();
  const previous = await drafts(page).inputValue();
  await button(page, 'New program').click();
  await expect(page.getByRole('tab')).toHaveText(['main.js']);
  await expect(editor(page)).toHaveText('');
  await expect(page.getByRole('group', { name: 'Fault 1' })).toBeHidden();
  await expect(page.getByRole('textbox', { name: 'Duration' })).toHaveValue('10 min');
  await drafts(page).selectOption(previous);
  await expect(page.getByRole('group', { name: 'Fault 1' })).toBeVisible();
});

const ON_THE_EXAMPLES_QUEUE = `import { Queue } from 'bullmq';
const mine = new Queue('course-emails-demo', { connection: {} });
const job = await mine.add('welcome', {});
setTimeout(async () => console.log('the job is', await job.getState()), 5000);`;

for (const isClearedFirst of [false, true]) {
  test(`code pasted ${isClearedFirst ? 'into a cleared tab' : 'over a tab'} runs without the example`, async ({
    page,
  }) => {
    await editor(page).press('ControlOrMeta+a');
    if (isClearedFirst) await page.keyboard.press('Delete');
    await page.keyboard.insertText(ON_THE_EXAMPLES_QUEUE);
    await expect(page.getByText('Moved your code to a new program')).toBeVisible();
    await expect(editor(page)).toBeFocused();
    await run(page);
    await expect(output(page)).toHaveText('the job is waiting');

    await button(page, 'Undo').click();
    await expect(page.getByRole('tab')).toHaveText(['producer.js', 'worker.js']);
    await run(page);
    await expect(output(page)).toContainText('the job is failed');
  });
}

test('an invalid duration stays in its field, and the earlier one applies instead of its prefix', async ({ page }) => {
  const duration = page.getByRole('textbox', { name: 'Duration' });
  for (const text of ['2 weeks', '45 d']) {
    await duration.click();
    await duration.selectText();
    await duration.pressSequentially(text);
    await duration.press('Tab');
    await expect(duration).toHaveValue(text);
    await expect(duration).toHaveAccessibleDescription(/^Enter a time such as/);
    // An emptied field goes back to the value that is in force.
    await duration.clear();
    await duration.press('Tab');
    await expect(duration).toHaveValue('20 min');
  }
  await duration.selectText();
  await duration.pressSequentially('3 hours');
  await duration.press('Tab');
  await expect(duration).toHaveValue('3 h');
});

test('one click completes a snippet and runs it, and Undo restores the snippet', async ({ page }) => {
  const snippet =
    "await queue.add('reminder', {}, { delay: 60_000 }); console.log('delayed:', await queue.getDelayedCount());";
  await button(page, 'Drafts').click();
  await button(page, 'New program').click();
  await editor(page).click();
  await page.keyboard.insertText(snippet);
  await expect(page.getByRole('status').filter({ hasText: 'The lab can add' })).toContainText('a connection');
  await expectNoAxeViolations(page);

  await button(page, 'Complete this program').press('Enter');
  await expectState(page, 'done');
  await expect(output(page)).toContainText('delayed: 1');
  await expect(editor(page)).toContainText('new Queue(');
  await expect(button(page, 'Undo')).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(editor(page)).toHaveText(snippet);
  await expect(button(page, 'Complete this program')).toBeFocused();
});
