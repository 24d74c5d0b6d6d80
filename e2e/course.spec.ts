/** Follows each route from the home page to its end. See also core-path.spec.ts. */
import type { Page } from '@playwright/test';
import { questionsOn } from '#site/build/course-files.ts';
import { CLOSING_PATH, CORE_PATH, ROUTES, WORKSHOP_PATH } from '#site/routes.ts';
import { expect, test } from './fixtures.ts';
import { answerRightly, arriveAt, endingOf, nextLink, readToTheEnd } from './reading.ts';

const FULL_COURSE_TIMEOUT = 600_000;

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

test('reads every lesson and answers every question of the full course', { tag: '@slow' }, async ({ page }) => {
  test.setTimeout(FULL_COURSE_TIMEOUT);
  await page.goto('/');
  await page.getByRole('link', { name: 'Start the full course' }).click();
  for (const lesson of ROUTES.full) {
    await arriveAt(page, lesson.url);
    for (const name of questionsOn(lesson)) await answerRightly(page.locator(`[data-predict="${name}"]`));
    // Only its tasks complete the workshop, and workshop.spec.ts does those.
    if (lesson.url !== WORKSHOP_PATH) await readToTheEnd(page);
    if (lesson === ROUTES.full.at(-1))
      await expect(endingOf(page)).toContainText('1 lesson left in the course: Workshop');
    await nextLink(page).click();
  }
  await arriveAt(page, '/review/');
  await page.goto('/');
  const { length } = ROUTES.full;
  await expect(page.locator('reader-place').getByRole('status')).toContainText(
    new RegExp(String.raw`${length - 1} of ${length} lessons read, (\d+) of \1 questions answered correctly`),
  );
});

test('ends the full course with the practice pages', async ({ page }) => {
  await page.goto(ROUTES.full.at(-1)!.url);
  for (const path of CLOSING_PATH) {
    const previous = new URL(page.url()).pathname;
    await nextLink(page).click();
    await arriveAt(page, path);
    await expect(page.getByRole('link', { name: /^Previous/ })).toHaveAttribute('href', previous);
  }
  await expect(nextLink(page)).toHaveCount(0);
});

test('follows the core path to the review with storage blocked', { tag: '@slow' }, async ({ page }) => {
  test.slow();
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
    await endingOf(page).scrollIntoViewIfNeeded();
    await expect(endingOf(page)).toContainText('Lesson complete');
    await expect(endingOf(page)).not.toContainText('lessons left');
    await nextLink(page).click();
  }
  await expect(page).toHaveURL('/review/?route=core');
});

test('switches route in a lesson and remembers the choice', async ({ page }) => {
  await page.goto('/r4/');
  await press(page, 'Core path');
  await page.goto('/r4-03/');
  await expect(nextLink(page)).toHaveAttribute('href', /fifo-within-a-tier/);
  await press(page, 'Full course');
  await expect(nextLink(page)).toHaveAttribute('href', /packing-two-keys/);
});
