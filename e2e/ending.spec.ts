/** The end of a lesson: when it counts as read, what it offers, and its folded sections. */
import type { Page } from '@playwright/test';
import { quantity } from '#lib/words.ts';
import { EMPTY_PROGRESS, markRead } from '#progress/progress.ts';
import { questionsOn } from '#site/build/course-files.ts';
import { coursePage, LESSONS } from '#site/course-map.ts';
import { WORKSHOP_PATH } from '#site/routes.ts';
import { expect, test } from './fixtures.ts';
import { endingOf, nextLink, readToTheEnd } from './reading.ts';

const MODULE = LESSONS.map(({ url }) => url).filter((url) => url.startsWith('/r4-03/'));
const LAST_OF_MODULE = MODULE.at(-1)!;

async function haveRead(page: Page, lessons: readonly string[]): Promise<void> {
  const progress = JSON.stringify(lessons.reduce(markRead, EMPTY_PROGRESS));
  await page.addInitScript((text) => void (localStorage['progress'] ??= text), progress);
}

/** Lets intersection observers report, then returns the pages that are marked as read. */
async function readPages(page: Page): Promise<string[]> {
  return page.evaluate(async () => {
    for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
    const pages: Record<string, { read: boolean }> = JSON.parse(localStorage['progress'] ?? '{}').pages ?? {};
    return Object.keys(pages).filter((path) => pages[path]!.read);
  });
}

test('links to a skipped lesson, and acknowledges the module once that is read too', async ({ page }) => {
  const read = MODULE.filter((url) => url !== '/r4-03/fifo-within-a-tier/' && url !== LAST_OF_MODULE);
  await haveRead(page, read);
  await page.goto(LAST_OF_MODULE);
  await readToTheEnd(page);
  const ending = endingOf(page);
  const questions = questionsOn(coursePage(LAST_OF_MODULE)!, { skipDeeper: true });
  await expect(ending).toContainText(`Lesson read 0 of ${quantity(questions.length, 'question')} answered correctly`);
  await expect(ending).toContainText('You have 1 lesson left in this module');
  await ending.getByRole('link', { name: 'FIFO within a tier' }).click();
  await page.waitForURL(/fifo/);

  // The cards are in place before the reader arrives, so they do not move under a finger.
  const cards = ['Review this module', 'Backoff and retry', 'Build a queue, step 5'];
  await expect(ending.getByRole('link')).toContainText(cards);
  const { height } = (await ending.boundingBox())!;
  await readToTheEnd(page);
  await expect(ending).toContainText('Lesson read');
  await expect(ending).toContainText('You have read every lesson in this module');
  expect((await ending.boundingBox())!.height).toBeCloseTo(height, 1);
  await expect(ending.getByRole('link').first()).toHaveAttribute('href', '/review/?module=r4-03');
});

for (const id of ['sources', 'related']) {
  test(`a link to #${id} opens that section without marking the lesson as read`, async ({ page }) => {
    const entry = page.locator(`section[aria-labelledby="${id}"] li`).first();
    await page.goto(`${LAST_OF_MODULE}#${id}`);
    await expect(entry).toBeInViewport();
    expect(await readPages(page)).toEqual([]);
    await page.locator(`#${id}`).click();
    await expect(entry).toBeHidden();
  });
}

test('does not call the workshop complete because its end was reached', async ({ page }) => {
  await page.goto(WORKSHOP_PATH);
  await endingOf(page).scrollIntoViewIfNeeded();
  await expect(endingOf(page)).toContainText('Workshop not started 0 of 12 tasks');
  await nextLink(page).click();
  await page.waitForURL('/production/');
  expect(await readPages(page)).toEqual([]);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('offers the next lesson and opens linked sources', async ({ page }) => {
    await page.goto(`${LAST_OF_MODULE}#sources`);
    await expect(page.locator('section[aria-labelledby="sources"] li').first()).toBeVisible();
    await expect(endingOf(page).getByRole('link')).toHaveAttribute('href', '/r4-04/');
  });
});
