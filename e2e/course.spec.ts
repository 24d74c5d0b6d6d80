/** Follows each route from the home page to its end. See also core-path.spec.ts. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { fromHtml } from 'hast-util-from-html';
import { STEP_NAMES } from '#engine/checker/index.ts';
import { INCIDENTS } from '#practice/on-call/incidents/index.ts';
import { markStepPassed } from '#progress/build-steps.ts';
import { markSolved } from '#progress/exercises.ts';
import { EMPTY_PROGRESS, markRead } from '#progress/progress.ts';
import { questionsOn } from '#site/build/course-files.ts';
import { select, selectAll } from '#site/build/select.ts';
import { LESSONS } from '#site/course-map.ts';
import { CORE_PATH } from '#site/routes.ts';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { answerRightly, arriveAt, endingOf, nextLink, readToTheEnd } from './reading.ts';

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

test('the full course leads through every lesson, each with the questions that count towards it', () => {
  for (const [index, lesson] of LESSONS.entries()) {
    const main = select('main', fromHtml(readFileSync(`dist${lesson.url}index.html`, 'utf8')));
    const asked = selectAll('[data-predict]', main).map(({ properties }) => properties.dataPredict);
    expect(asked, lesson.url).toEqual(questionsOn(lesson));
    expect(select('a[rel="next"]', main).properties.href).toBe(LESSONS[index + 1]?.url ?? '/review/');
  }
});

test('counts the lessons that a reader finishes and the questions that they answer', async ({ page }) => {
  test.slow();
  const lessons = LESSONS.slice(0, 5);
  await page.goto('/');
  await page.getByRole('link', { name: 'Start the full course' }).click();
  for (const lesson of lessons) {
    await arriveAt(page, lesson.url);
    for (const name of questionsOn(lesson)) await answerRightly(page.locator(`[data-predict="${name}"]`));
    await readToTheEnd(page);
    await nextLink(page).click();
  }
  await page.goto('/');
  const [answered, total] = [lessons, LESSONS].map(
    (some) => some.flatMap((lesson) => questionsOn(lesson, { skipDeeper: true })).length,
  );
  await expect(page.locator('reader-place').getByRole('status')).toContainText(
    `${lessons.length} of ${LESSONS.length} lessons read, ${answered} of ${total} questions answered correctly`,
  );
});

test('follows the last lesson with the review, which leads to what is left', async ({ page }) => {
  await page.goto(LESSONS.at(-1)!.url);
  await readToTheEnd(page);
  await nextLink(page).click();
  await arriveAt(page, '/review/');
  await expect(page.getByRole('link', { name: /^Previous/ })).toHaveAttribute('href', LESSONS.at(-1)!.url);
  await expect(nextLink(page)).toHaveAttribute('href', '/build/?route=full#step-1');
});

test('says what is left of the full course, and then that it is finished', async ({ page }) => {
  const main = page.getByRole('main');
  const read = LESSONS.reduce((known, { url }) => markRead(known, url), EMPTY_PROGRESS);
  const passed = INCIDENTS.reduce(
    (known, { name }) => markSolved(known, '/on-call/', name),
    STEP_NAMES.reduce(markStepPassed, read),
  );
  await page.goto('/on-call/#gift-cards');
  await main.getByRole('link', { name: 'Skip this incident' }).click();
  await arriveAt(page, '/finish/');
  await expect(main.getByRole('heading', { name: 'Take the next module' })).toBeVisible();

  for (const [progress, outcome] of [
    [read, 'You have read every lesson. The full course has 6 build steps and 6 incidents left.'],
    [passed, 'You have finished the full course.'],
  ] as const) {
    await page.evaluate((text) => localStorage.setItem('progress', text), JSON.stringify(progress));
    await page.goto('/review/');
    await expect(main.getByText(outcome)).toBeVisible();
    await main.getByRole('link', { name: 'what you can do now', exact: true }).click();
    await expect(main.getByRole('link', { name: 'Review the course' })).toBeVisible();
    await expect(main.getByText(outcome)).toBeVisible();
    await expect(main).toContainText('backoff and jitter Ready to practise');
    await expect(main.getByRole('heading', { name: 'Take the next module' })).toBeHidden();
  }
  await expectNoAxeViolations(page);
});

test('follows the core path to its end with storage blocked', async ({ page }) => {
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
  for (const { url } of CORE_PATH) {
    await page.waitForURL(({ pathname, hash }) => pathname + hash === url);
    if (url.includes('#'))
      await page
        .getByRole('main')
        .getByText(/^Skip (to:|this incident)/)
        .click();
    else {
      await endingOf(page).scrollIntoViewIfNeeded();
      await expect(endingOf(page)).toContainText('Lesson read');
      await expect(endingOf(page)).not.toContainText('lessons left');
      await nextLink(page).click();
    }
  }
  await expect(page).toHaveURL('/finish/?route=core');
  await expect(page.getByText('No queue is saved in this browser yet.')).toBeVisible();
});

test('switches route in a lesson and remembers the choice', async ({ page }) => {
  await page.goto('/r4/');
  await press(page, 'Core path');
  await page.goto('/r4-03/');
  await expect(nextLink(page)).toHaveAttribute('href', /step-4/);
  await press(page, 'Full course');
  await expect(nextLink(page)).toHaveAttribute('href', /packing-two-keys/);
});
