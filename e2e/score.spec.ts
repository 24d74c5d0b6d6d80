/** The levels of "Write the score". */
import { LEVELS } from '#practice/score/levels/levels.ts';
import type { Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { membersOf } from './figures.ts';
import { expect, test } from './fixtures.ts';

const fieldOf = (page: Page) => page.getByRole('textbox', { name: 'score' });
const verdictOf = (page: Page) => page.locator('[data-score-result]');

async function write(page: Page, formula: string, result: string): Promise<void> {
  await fieldOf(page).fill(formula);
  await expect(verdictOf(page)).toHaveAttribute('data-score-result', result);
}

for (const [width, height, colorScheme] of [
  [1366, 650, 'light'],
  [390, 664, 'dark'],
] as const) {
  test(`at ${width} px, every level fits the first screen, and can be solved and popped`, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: 'reduce', colorScheme });
    await page.goto('/score/');
    for (const { goal, answer, readFirst } of LEVELS) {
      const figure = page.getByRole('figure', { name: goal });
      await expect(figure.locator('figcaption')).toBeInViewport({ ratio: 1 });
      await expect(fieldOf(page)).toBeInViewport({ ratio: 1 });
      await expect(verdictOf(page)).not.toContainText(/Not yet|Solved/);
      if (readFirst) await expectNoAxeViolations(page);
      await write(page, answer, 'solved');
      const [head] = await membersOf(figure, 'jobs');
      await figure.getByRole('button', { name: 'Pop', exact: true }).press('Enter');
      await expect(figure.getByLabel('Command and reply')).toContainText(`ZPOPMIN jobs → ${head.member}`);
      await figure.getByRole('link').press('Enter');
    }
    await page.reload();
    await expect(page.getByRole('link', { name: /solved$/ })).toHaveCount(LEVELS.length);
  });
}

test('a phone can solve level 2 without typing, and level 3 gives credit for a large multiplier', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/score/#level-2');
  await expect(fieldOf(page)).toHaveValue('priority');
  for (const name of ['×', '1', '0', '000', '000', '000', '+', 'arrival'])
    await page.getByRole('button', { name, exact: true }).click();
  await expect(verdictOf(page)).toContainText('Solved.');
  await page.getByRole('link', { name: 'Next level' }).click();
  await expect(verdictOf(page)).toContainText('Your formula already had room');
});

test('half-typed text keeps the picture and is not announced, but a mistake is', async ({ page }) => {
  await page.goto('/score/');
  const figure = page.getByRole('figure');
  await write(page, '-arrival', 'failed');
  const members = await membersOf(figure, 'jobs');
  await write(page, '-arrival *', 'invalid');
  await expect(figure.locator('[aria-live=polite]')).toBeEmpty();
  await write(page, '2^32', 'invalid');
  await expect(figure.locator('[aria-live=polite]')).toContainText('XOR');
  expect(await membersOf(figure, 'jobs')).toEqual(members);
});

test('opening and editing a link keeps the reader’s own formula', async ({ page }) => {
  await page.goto('/score/');
  await write(page, 'arrival * 2', 'solved');
  await page.getByRole('button', { name: 'Copy link' }).click();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await write(page, '-arrival', 'failed');
  await page.goto(link);
  await expect(fieldOf(page)).toHaveValue('arrival * 2');
  await write(page, 'arrival * 3', 'solved');
  await page.reload();
  await expect(fieldOf(page)).toHaveValue('arrival * 3');
  await page.getByLabel('Your versions').selectOption({ index: 1 });
  await expect(fieldOf(page)).toHaveValue('-arrival');
});

test('formulas and solved levels travel in the progress file', async ({ page }) => {
  await page.goto('/score/');
  await write(page, 'arrival + 5', 'solved');
  await page.goto('/');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download' }).click();
  const file = await (await download).path();
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await page.getByLabel('Load a file').setInputFiles(file);
  await expect(page.getByText('1 of 7 levels solved').first()).toBeVisible();
  await page.goto('/score/');
  await expect(fieldOf(page)).toHaveValue('arrival + 5');
});
