/** What every editor does to keep the reader's code. */
import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, fillStorage, test } from './fixtures.ts';

const EDITORS = [
  { path: '/lab/?example=retry-with-backoff' },
  { path: '/build/' },
  { path: '/r4-03/zpopmin/', opener: 'Open the exercise' },
  { path: '/on-call/#auction', opener: 'Show me the cause' },
];

const editorOf = (page: Page): Locator => page.getByRole('textbox', { name: /^Code of/ });
const pickerOf = (page: Page): Locator => page.getByRole('combobox', { name: /^Your (drafts|versions)/ });
const press = (page: Page, name: string | RegExp): Promise<void> => page.getByRole('button', { name }).click();

async function paste(page: Page, source: string): Promise<void> {
  await editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

for (const { path, opener } of EDITORS) {
  test(`${path} keeps code that was pasted over or undone, until it is deleted`, async ({ page }) => {
    test.slow();
    await page.goto(path);
    if (opener) await press(page, opener);
    await paste(page, '// first');
    await paste(page, '// second');
    await page.keyboard.press('ControlOrMeta+z');
    await expect(editorOf(page)).not.toContainText('// second');

    await page.reload();
    // An incident that has a draft shows its editor without being asked.
    if (opener === 'Open the exercise') await press(page, opener);
    await expect(editorOf(page)).toBeVisible({ timeout: 60_000 });
    if (path.startsWith('/lab/')) await press(page, /^Drafts$/);
    const versions = new Map<string, string>();
    for (const option of await pickerOf(page).getByRole('option').all()) {
      const key = (await option.getAttribute('value'))!;
      await pickerOf(page).selectOption(key);
      versions.set((await editorOf(page).textContent())!, key);
    }
    expect([...versions.keys()]).toEqual(expect.arrayContaining(['// first', '// second']));

    await pickerOf(page).selectOption(versions.get('// second')!);
    await press(page, /^Delete (draft|version)/);
    await expect(editorOf(page)).not.toContainText('// second');
    await expectNoAxeViolations(page);
    await press(page, /^Undo$/);
    await expect(editorOf(page)).toHaveText('// second');
  });

  test.describe(() => {
    test.use({ hasOwnBrowser: true });

    test(`${path} warns of full storage wherever the reader is typing`, async ({ page }) => {
      test.slow();
      await page.setViewportSize({ width: 390, height: 600 });
      await fillStorage(page);
      await page.goto(path);
      if (opener) await press(page, opener);
      await editorOf(page).pressSequentially('x');
      const warning = page.getByRole('alert').filter({ hasText: 'storage is full' });
      for (const offset of [-300, 100]) {
        await page
          .locator('.lab-editor')
          .evaluate(
            (editor, by) => scrollBy({ top: editor.getBoundingClientRect().top + by, behavior: 'instant' }),
            offset,
          );
        await expect(warning).toBeInViewport({ ratio: 1 });
      }
    });
  });
}
