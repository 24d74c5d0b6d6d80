/** The “Check your own” tab of `/score/`. */
import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

const fieldOf = (page: Page): Locator => page.getByRole('textbox', { name: 'score' });
const resultOf = (page: Page, result: string): Locator => page.locator(`[data-score-result="${result}"]`);
const topPriorityOf = (page: Page): Locator =>
  page.getByRole('group', { name: 'priority', exact: true }).getByRole('textbox', { name: 'To' });

test.beforeEach(async ({ page }) => {
  await page.goto('/score/#your-own');
  await expect(resultOf(page, 'solved')).toContainText('None found');
});

test('finds rounding in a wider range, remembers the range and offers a fix', async ({ page }) => {
  await expect(page.getByText('timestamp can still tie')).toBeVisible();
  await topPriorityOf(page).fill('1000');
  await expect(resultOf(page, 'failed')).toContainText('round');
  // Contrast can't be measured while a label is fading in.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.reload();
  await expect(page.locator('[data-stage]')).toContainText('priority 901');
  await expectNoAxeViolations(page);
  await page.getByRole('button', { name: 'Use this formula' }).click();
  await expect(fieldOf(page)).toHaveValue('priority * 1e12 + now');
  await expect(resultOf(page, 'solved')).toBeVisible();
});

test('follows new variable names, and reproduces a pair in the playground', async ({ page }) => {
  await fieldOf(page).clear();
  await fieldOf(page).pressSequentially('tier * 1000 + seq');
  await expect(resultOf(page, 'failed')).toContainText('seq spills into tier');
  await page.getByRole('link', { name: 'Open in playground' }).click();
  await expect(page.locator('[data-member="zeta"][data-score="2002"]')).toBeAttached();
});

test('a link carries the settings, and a damaged one leaves the draft alone', async ({ page }) => {
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('blocked'));
  });
  await topPriorityOf(page).fill('950');
  await page.getByRole('button', { name: 'Copy link' }).click();
  const link = await page.getByLabel('Copy the text here').inputValue();
  await topPriorityOf(page).fill('20');
  await page.goto(link);
  await expect(topPriorityOf(page)).toHaveValue('950');
  await page.goto(link.replace('whole', 'other'));
  await expect(page.getByRole('alert')).toContainText('its settings are damaged');
  await expect(topPriorityOf(page)).toHaveValue('20');
});

test('shows the order, the picture and the field together', async ({ page }) => {
  for (const size of [
    { width: 1366, height: 650 },
    { width: 390, height: 664 },
  ]) {
    await page.setViewportSize(size);
    for (const part of [page.locator('figcaption'), page.locator('[data-stage]'), fieldOf(page)])
      await expect(part).toBeInViewport({ ratio: 0.99 });
  }
});
