/** What a reader typed comes back after a reload or Back. */
import type { Locator, Page } from '@playwright/test';
import { expect, test, wake } from './fixtures.ts';

const LESSON = '/r4-05/zadd-and-zrank/';
const OTHER_LESSON = '/r4-03/packing-two-keys/';

const blocksOn = (page: Page): Locator => page.getByRole('group', { name: 'Redis commands', includeHidden: true });
const editorOf = (block: Locator): Locator => block.getByRole('textbox', { name: 'Commands, one per line' });
const press = (root: Page | Locator, name: string): Promise<void> =>
  root.getByRole('button', { name, exact: true }).click();

async function edit(block: Locator, text: string): Promise<void> {
  await wake(block);
  await press(block, 'Edit and run');
  await editorOf(block).fill(text);
}

async function expectText(block: Locator, text: string): Promise<void> {
  await block.scrollIntoViewIfNeeded();
  await expect(editorOf(block)).toHaveValue(text);
}

test.describe('“Edit and run”', () => {
  test('keeps each block’s texts through reloads, even if the block stays out of view', async ({ page }) => {
    await page.goto(LESSON);
    const [first, last] = [blocksOn(page).first(), blocksOn(page).last()];
    await edit(last, 'ECHO replaced');
    await press(last, 'Reset');
    await editorOf(last).fill('ECHO last');
    await edit(first, 'ECHO first');
    await page.evaluate(() => scrollTo(0, 0));
    await page.reload();
    await page.evaluate(() => (location.hash = '_top'));
    await page.reload();

    await expectText(first, 'ECHO first');
    await expectText(last, 'ECHO last');
    await expect(page.locator(':focus')).toHaveCount(0);
    await expect(last.getByRole('status')).toContainText('Your code has changed');
    await press(last, 'Restore text');
    await expect(editorOf(last)).toHaveValue('ECHO replaced');
  });

  test('keeps each lesson’s text for Back and Forward, but not for a new visit', async ({ page }) => {
    const block = blocksOn(page).first();
    for (const path of [LESSON, OTHER_LESSON]) {
      await page.goto(path);
      await edit(block, `ECHO ${path}`);
    }
    await page.goBack();
    await expectText(block, `ECHO ${LESSON}`);
    await page.goForward();
    await expectText(block, `ECHO ${OTHER_LESSON}`);

    await page.goto(LESSON);
    await wake(block);
    await press(block, 'Edit and run');
    await expect(editorOf(block)).toHaveValue(/^Z/);
  });

  test('opens the commands on screen in the playground, and still has them after Back', async ({ page }) => {
    await page.goto(LESSON);
    const block = blocksOn(page).first();
    await edit(block, 'SET never run');
    await block.getByRole('link', { name: 'Open in playground' }).click();
    await expect(page.getByRole('region', { name: 'Transcript' })).toContainText('SET never run');
    await page.goBack();
    await expectText(block, 'SET never run');
  });
});

test('the inspector keeps its text, and the newest replaced files that fit', async ({ page }) => {
  await page.goto('/inspect/');
  const field = page.getByRole('textbox', { name: /paste/i });
  const beginning = async (): Promise<string> => (await field.inputValue()).slice(0, 6);
  await expect(page.getByLabel('Or open a file')).toBeEnabled();
  for (const number of [1, 2, 3, 4, 5, 6, 7]) {
    const buffer = Buffer.from(`file ${number}\n${`${'x'.repeat(899)}\n`.repeat(1000)}`);
    await page.getByLabel('Or open a file').setInputFiles({ name: 'log.txt', mimeType: 'text/plain', buffer });
    await expect.poll(beginning).toBe(`file ${number}`);
  }
  await page.reload();
  for (const number of [7, 6, 5, 4, 3, 7]) {
    await expect.poll(beginning).toBe(`file ${number}`);
    await press(page, 'Restore text');
  }
});

test('the playground keeps the newest replaced sessions that fit', async ({ page }) => {
  await page.goto('/playground/');
  await wake(page.locator('.playground'));
  // Another page's text leaves room for only two of the three sessions.
  await page.evaluate(() => sessionStorage.setItem('inspected', 'x'.repeat(5_150_000)));
  const command = page.getByRole('textbox', { name: 'Command' });
  const transcript = page.getByRole('region', { name: 'Transcript' });
  for (const key of ['first', 'second', 'third']) {
    await command.fill(`SET ${key} ${'x'.repeat(19_000)}`);
    await command.press('Enter');
    await expect(transcript).toContainText(`SET ${key}`);
    await press(page, 'Clear');
    await expect(transcript).not.toContainText(`SET ${key}`);
  }
  await page.reload();
  for (const key of ['third', 'second', 'third']) {
    await press(page, 'Restore session');
    await expect(transcript).toContainText(`SET ${key}`);
  }
});
