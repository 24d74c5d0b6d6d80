/** Follows each route from the home page to its end. See also core-path.spec.ts. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { fromHtml } from 'hast-util-from-html';
import { questionsOn } from '#site/build/course-files.ts';
import { select, selectAll } from '#site/build/select.ts';
import { EMPTY_PROGRESS, markRead } from '#progress/progress.ts';
import { CLOSING_PATH, CORE_PATH, ROUTES, WORKSHOP_PATH } from '#site/routes.ts';
import { expect, test } from './fixtures.ts';
import { answerRightly, arriveAt, endingOf, nextLink, readToTheEnd } from './reading.ts';

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

test('the full course leads through every lesson, each with the questions that count towards it', () => {
  for (const [index, lesson] of ROUTES.full.entries()) {
    const main = select('main', fromHtml(readFileSync(`dist${lesson.url}index.html`, 'utf8')));
    const asked = selectAll('[data-predict]', main).map(({ properties }) => properties.dataPredict);
    expect(asked, lesson.url).toEqual(questionsOn(lesson));
    expect(select('a[rel="next"]', main).properties.href).toBe(ROUTES.full[index + 1]?.url ?? '/review/');
  }
});

test('counts the lessons that a reader finishes and the questions that they answer', async ({ page }) => {
  test.slow();
  const lessons = ROUTES.full.slice(0, 5);
  await page.goto('/');
  await page.getByRole('link', { name: 'Start the full course' }).click();
  for (const lesson of lessons) {
    await arriveAt(page, lesson.url);
    for (const name of questionsOn(lesson)) await answerRightly(page.locator(`[data-predict="${name}"]`));
    await readToTheEnd(page);
    await nextLink(page).click();
  }
  await page.goto('/');
  const [answered, total] = [lessons, ROUTES.full].map(
    (some) => some.flatMap((lesson) => questionsOn(lesson, { skipDeeper: true })).length,
  );
  await expect(page.locator('reader-place').getByRole('status')).toContainText(
    `${lessons.length} of ${ROUTES.full.length} lessons read, ${answered} of ${total} questions answered correctly`,
  );
});

test('names the one unfinished lesson at the end of the last one', async ({ page }) => {
  const read = ROUTES.full.slice(0, -1).flatMap(({ url }) => (url === WORKSHOP_PATH ? [] : url));
  const progress = JSON.stringify(read.reduce(markRead, EMPTY_PROGRESS));
  await page.addInitScript((text) => void (localStorage['progress'] ??= text), progress);
  await page.goto(ROUTES.full.at(-1)!.url);
  await readToTheEnd(page);
  await expect(endingOf(page)).toContainText('1 lesson left in the course: Workshop');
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

test('follows the core path to the review with storage blocked', async ({ page }) => {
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
