import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

const editor = (page: Page): Locator => page.getByRole('textbox', { name: /^Code of/ });
const completions = (page: Page): Locator => page.getByRole('listbox', { name: 'Completions' });
const QUEUE = "import { Queue } from 'bullmq';\nconst queue = new Queue('mail');\n";

async function paste(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

/** Resolves once the editor's help has loaded, which the first underline shows. */
async function pasteMistake(page: Page): Promise<Locator> {
  await paste(page, `${QUEUE}await queue.add('a', {}, { attemps: 4 });\n`);
  const mistake = page.locator('.cm-lintRange-warning');
  await expect(mistake).toHaveText('attemps');
  return mistake;
}

/** CodeMirror ignores keys for a moment after the list opens. */
async function selectFirst(page: Page): Promise<void> {
  await expect(async () => {
    await page.keyboard.press('ArrowDown');
    await expect(completions(page).getByRole('option', { selected: true })).toBeVisible({ timeout: 500 });
  }).toPass();
}

test.beforeEach(({ page }) => page.goto('/lab/'));

test('Enter accepts a completion only after an arrow key, and Tab leaves the editor', async ({ page }) => {
  await pasteMistake(page);
  await page.keyboard.type("queue.add('b', {}, { prio");
  await expect(completions(page).getByRole('option').first()).toContainText('priority');
  await selectFirst(page);
  await page.keyboard.press('Enter');
  await page.keyboard.type(': 1 }); queue.pau');
  await expect(completions(page)).toContainText('pause');
  await page.keyboard.press('Enter');
  await page.keyboard.type('que');
  await expect(editor(page)).toContainText(/\{ priority: 1 \}\); queue\.pau\s*que$/);
  await expect(completions(page)).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(editor(page)).not.toBeFocused();
});

test('marks a syntax error and matching brackets, and lists problems by keyboard', async ({ page }) => {
  await paste(page, 'add({ delay: 1 attempts: 2 })');
  await expect(page.locator('.cm-lintRange-error')).toHaveText('attempts');
  // Brackets are matched only when the cursor moves, and on a busy machine the paste may not have been parsed yet.
  await expect(async () => {
    for (const key of ['Home', 'End']) await page.keyboard.press(key);
    await expect(page.locator('.cm-matchingBracket')).toHaveText(['(', ')'], { timeout: 1000 });
  }).toPass();
  await page.keyboard.press('ControlOrMeta+Shift+m');
  await expect(page.getByRole('listbox', { name: 'Diagnostics' })).toContainText('Syntax error');
  await expectNoAxeViolations(page, undefined, '.lab-editor');
});

for (const colorScheme of ['light', 'dark'] as const) {
  test(`tooltips fit at 320 px in the ${colorScheme} theme`, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 700 });
    await page.emulateMedia({ colorScheme });
    await (await pasteMistake(page)).hover();
    const advice = page.locator('.cm-tooltip-lint');
    await expect(advice).toContainText('Did you mean attempts?');
    await expect(advice).toBeInViewport({ ratio: 1 });
    await expectNoAxeViolations(page, undefined, '.lab-editor');

    await page.keyboard.type('queue.ups');
    await expect(completions(page)).toContainText('upsertJobScheduler');
    await selectFirst(page);
    await expect(completions(page)).toBeInViewport({ ratio: 1 });
    await expect(page.locator('.cm-completionInfo')).toBeInViewport({ ratio: 1 });
    await expectNoAxeViolations(page, undefined, '.lab-editor');
  });
}
