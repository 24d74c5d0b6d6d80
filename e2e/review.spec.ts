import type { Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { answerRightly, answerWrongly, readToTheEnd } from './reading.ts';

const LESSON = '/r4-03/zpopmin/';
const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();
const storedMisses = (page: Page): Promise<string | null> =>
  page.evaluate(() => localStorage.getItem('missed-questions'));

test('a module’s review is a round of ten questions from that module', async ({ page }) => {
  test.slow();
  await page.goto('/review/?module=production');
  await press(page, 'Start the review');
  for (let number = 1; number <= 10; number++) {
    await expect(page.getByText(`Question ${number} of 10`)).toBeVisible();
    await expect(page.getByRole('link', { name: 'opens in a new tab' })).toHaveAttribute('href', /^\/production\//);
    await answerRightly(page.locator('[data-predict]'));
    await press(page, /Next question|See your results/);
  }
  await expect(page.getByRole('heading', { name: 'You got 10 of 10 right' })).toBeFocused();
  await page.getByRole('link', { name: 'download your progress' }).click();
  await expect(page.getByRole('button', { name: 'Download', exact: true })).toBeInViewport();
});

test('the review covers the lessons read so far', async ({ page }) => {
  await page.goto('/review/?module=unknown');
  await expect(page.getByRole('button', { name: 'Start the review' })).toBeEnabled();
  await page.getByLabel('Topic').selectOption('Lessons read so far');
  await expect(page.getByRole('heading', { name: 'Nothing to review yet' })).toBeVisible();
  await page.goto(LESSON);
  await readToTheEnd(page);
  await page.goto('/review/');
  await expect(page.getByRole('heading', { name: '2 questions' })).toBeVisible();
});

test('a missed question comes first until it is answered correctly on the first attempt', async ({ page }) => {
  const question = page.locator('[data-predict="next-active"]');
  await page.goto(LESSON);
  await answerWrongly(question);
  await answerRightly(question);
  await page.goto('/review/?module=r4-03');
  await press(page, 'Start the review');
  await answerWrongly(question);
  await answerRightly(question);
  await expectNoAxeViolations(page);
  await press(page, 'Finish early');
  await expect(page.getByRole('heading', { name: 'You got 0 of 1 right' })).toBeVisible();
  await expectNoAxeViolations(page);
  await press(page, 'Retry missed questions');
  await answerRightly(question);
  expect(await storedMisses(page)).toBeNull();
});

test('a corrected answer says that it isn’t counted, and links to the review, which asks it again', async ({
  page,
}) => {
  await page.goto(LESSON);
  const question = page.locator('[data-predict]', { hasText: 'Think it through' });
  const name = await question.getAttribute('data-predict');
  await answerWrongly(question);
  await answerRightly(question);
  await expect(question.getByRole('status')).toContainText('Only your first answer counts.');
  await question.getByRole('link', { name: 'the review' }).click();
  await press(page, 'Start the review');
  await answerRightly(page.locator(`[data-predict="${name}"]`));
  await expect(page.getByText('Only your first answer counts')).toHaveCount(0);
  expect(await page.evaluate(() => localStorage.getItem('progress'))).toContain(name);
});

test('missed questions are cleared and restored along with progress', async ({ page }) => {
  await page.goto(LESSON);
  await answerWrongly(page.locator('[data-predict="next-active"]'));
  await page.goto('/');
  await press(page, 'Clear');
  expect(await storedMisses(page)).toBeNull();
  await page.locator('reader-place').getByRole('button', { name: 'Undo' }).click();
  expect(await storedMisses(page)).toBe('next-active');
});
