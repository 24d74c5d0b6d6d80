/** What every editor does to keep the reader's code. */
import type { Locator, Page } from '@playwright/test';
import oldDraft from '#workbench/drafts/build-draft-1.json' with { type: 'json' };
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

for (const path of ['/build/', '/lab/']) {
  test(`${path} keeps code that was pasted over before the editor loaded`, async ({ page }) => {
    const shared = '// Both versions have this line.\n'.repeat(5);
    await page.goto(path);
    await paste(page, `${shared}// my only copy`);
    await page.route(/code-view.*\.js$/, () => {});
    await page.reload({ waitUntil: 'commit' });
    const field = page.getByRole('textbox', { name: /^Code, as plain text/ });
    await expect(field).toHaveValue(/my only copy/);
    await field.press('ControlOrMeta+a');
    await page.keyboard.insertText(`${shared}// pasted`);
    const stored = await page.evaluate(() => JSON.stringify(localStorage));
    expect(stored).toContain('// pasted');
    expect(stored).toContain('// my only copy');
  });
}

for (const { path, owner, starterHash, message, line } of [
  { path: '/on-call/#auction', owner: 'exercise/auction', message: 'may have changed', line: 'bidId' },
  { path: '/build/', owner: 'build', starterHash: 'old', message: 'has changed', line: 'export' },
]) {
  test(`${path} offers a starter that ${message}, and keeps the draft`, async ({ page }) => {
    const spec = { ...oldDraft.spec, files: [{ name: 'queue.js', source: '// mine' }] };
    await page.goto('/favicon.svg');
    await page.evaluate((draft) => localStorage.setItem('lab-draft:a', JSON.stringify(draft)), {
      ...oldDraft,
      spec,
      owner,
      starterHash,
    });
    await page.goto(path);
    await editorOf(page).waitFor();
    const offer = page.getByRole('group', { name: 'Changed starter code' });
    await expect(offer).toContainText(message);
    await offer.getByText('Compare it with your code').click();
    await expect(offer.getByRole('insertion').filter({ hasText: line }).first()).toBeVisible();
    await expectNoAxeViolations(page);

    await press(page, 'Open the new starter');
    await expect(editorOf(page)).toContainText(line);
    await expect(offer).toBeHidden();
    await expect(page.getByRole('status').filter({ hasText: 'Opened the new starter' })).toBeFocused();
    await press(page, /^Undo$/);
    await press(page, 'Keep my code');
    await page.reload();
    await expect(editorOf(page)).toHaveText('// mine', { timeout: 30_000 });
    await expect(offer).toBeHidden();
  });
}

// A printed lesson leaves out its exercise's workspace.
for (const { path, opener } of EDITORS.filter((editor) => editor.opener !== 'Open the exercise')) {
  test(`${path} prints every line of a long file`, async ({ page }) => {
    await page.goto(path);
    if (opener) await press(page, opener);
    const source = Array.from({ length: 300 }, (_, index) => `// line ${index}`).join('\n');
    await paste(page, source);
    await page.emulateMedia({ media: 'print' });
    const box = page.locator('.lab-editor');
    expect(await box.innerText()).toBe(source);
    expect((await box.boundingBox())!.height).toBeGreaterThan(300 * 12);
  });
}
