/** Follows each route from the home page to the review. */
import type { Locator, Page } from '@playwright/test';
import { pose } from '#lesson/quiz/posed.ts';
import type { QuestionName } from '#lesson/questions/index.ts';
import { questionsOn } from '#site/build/course-files.ts';
import { CORE_PATH, ROUTES } from '#site/routes.ts';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test, wake } from './fixtures.ts';
import { answerRightly, readToTheEnd } from './reading.ts';

const FULL_COURSE_TIMEOUT = 600_000;
/** The review's seed when `Math.random()` returns 0. */
const REVIEW_SEED = 2;
const CORE_QUESTIONS = new Set(ROUTES.core.flatMap((lesson) => questionsOn(lesson, { skipDeeper: true })));

const next = (page: Page): Locator => page.getByRole('link', { name: /^Next ?(?:·|Review)/ });
const press = (page: Page, name: string | RegExp): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click();
/** Waits for the load event too, because a partly parsed page is missing some of its questions. */
const arriveAt = (page: Page, path: string): Promise<void> => page.waitForURL(({ pathname }) => pathname === path);

async function startReview(page: Page, button = 'Start the review'): Promise<void> {
  await page.evaluate(() => void (Math.random = () => 0));
  await press(page, button);
}

/** Chooses a wrong option in a multiple-choice question. */
async function answerWrongly(page: Page, name: QuestionName, seed = 1): Promise<void> {
  const question = page.locator(`[data-predict="${name}"]`);
  const { asked, answer } = pose(name, seed);
  if (asked.kind !== 'pick') throw new Error(`${name} is not multiple choice`);
  await wake(question);
  await question
    .getByRole('radio', { name: asked.options.find((option) => option !== answer[0])!, exact: true })
    .check();
  await question.getByRole('button', { name: 'Check' }).click();
}

test('completes every lesson and question of the full course', { tag: '@slow' }, async ({ page }) => {
  test.setTimeout(FULL_COURSE_TIMEOUT);
  await page.goto('/');
  await page.getByRole('link', { name: 'Start the full course' }).click();
  for (const lesson of ROUTES.full) {
    await arriveAt(page, lesson.url);
    for (const name of questionsOn(lesson)) await answerRightly(page.locator(`[data-predict="${name}"]`));
    await readToTheEnd(page);
    await next(page).click();
  }
  await arriveAt(page, '/review/');
  await page.goto('/');
  await expect(page.locator('reader-place').getByRole('status')).toHaveText(
    /^(\d+) of \1 lessons read, (\d+) of \2 questions answered correctly\.$/,
  );
});

for (const storage of ['available', 'blocked']) {
  const tag = storage === 'blocked' ? '@slow' : [];
  test(`follows the core path to the end of the review with storage ${storage}`, { tag }, async ({ page }) => {
    test.slow();
    if (storage === 'blocked')
      await page.addInitScript(() =>
        Object.defineProperty(window, 'localStorage', {
          get() {
            throw new Error('blocked');
          },
        }),
      );
    await page.goto('/');
    await page.getByRole('link', { name: 'Start the core path' }).click();
    for (const path of CORE_PATH) {
      await arriveAt(page, path);
      await expect(page.getByRole('navigation', { name: 'Breadcrumb' })).toContainText(/\d+ min/);
      await next(page).click();
    }
    await arriveAt(page, '/review/');
    await expect(next(page)).toBeHidden();
    await startReview(page);
    const { size } = CORE_QUESTIONS;
    for (let number = 1; number <= size; number++) {
      await expect(page.getByText(`Question ${number} of ${size}`)).toBeVisible();
      await answerRightly(page.locator('[data-predict]'), REVIEW_SEED);
      await press(page, /Next question|See your results/);
    }
    await expect(page.getByRole('heading', { name: `You got ${size} of ${size} right` })).toBeFocused();
  });
}

test('switches route in a lesson and remembers the choice', async ({ page }) => {
  await page.goto('/r4/');
  await press(page, 'Core path');
  await page.goto('/r4-03/');
  await expect(next(page)).toHaveAttribute('href', /fifo-within-a-tier/);
  await press(page, 'Full course');
  await expect(next(page)).toHaveAttribute('href', /packing-two-keys/);
});

test('reviews a missed question first, until it is answered correctly on the first attempt', async ({ page }) => {
  const question = page.locator('[data-predict="next-active"]');
  await page.goto('/r4-03/zpopmin/');
  await answerWrongly(page, 'next-active');
  await answerRightly(question);
  await page.goto('/review/');
  await startReview(page);
  await expect(page.getByRole('link', { name: 'opens in a new tab' })).toHaveAttribute('href', '/r4-03/zpopmin/');
  await answerWrongly(page, 'next-active', REVIEW_SEED);
  await answerRightly(question, REVIEW_SEED);
  await expectNoAxeViolations(page);
  await press(page, 'Finish early');
  await expect(page.getByRole('heading', { name: 'You got 0 of 1 right' })).toBeVisible();
  await expectNoAxeViolations(page);
  await startReview(page, 'Retry missed questions');
  await answerRightly(question, REVIEW_SEED);
  expect(await storedMisses(page)).toBeNull();
});

test('clears and restores missed questions along with progress', async ({ page }) => {
  await page.goto('/r4-03/zpopmin/');
  await answerWrongly(page, 'next-active');
  await page.goto('/');
  await press(page, 'Clear');
  expect(await storedMisses(page)).toBeNull();
  await page.locator('reader-place').getByRole('button', { name: 'Undo' }).click();
  expect(await storedMisses(page)).toBe('next-active');
});

function storedMisses(page: Page): Promise<string | null> {
  return page.evaluate(() => localStorage.getItem('missed-questions'));
}
