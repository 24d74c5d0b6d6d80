/** Where “Continue” leads: what moves the reader's place, and what leaves it alone. */
import type { Locator, Page } from '@playwright/test';
import { storageOf } from '#tests/released/releases.ts';
import { expect, test } from './fixtures.ts';
import { answerRightly, answerWrongly, arriveAt, endingOf, nextLink, readToTheEnd, searchFor } from './reading.ts';

const link = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('main').getByRole('link', { name, exact: true });

async function expectNext(page: Page, description: RegExp): Promise<void> {
  await page.goto('/');
  await expect(link(page, 'Continue the course')).toHaveAccessibleDescription(description);
}

/** Waits until a route's link has been acted on, which removes its query. */
const arriveOnRoute = (page: Page, url: string): Promise<void> =>
  page.waitForURL(({ pathname, search, hash }) => pathname + search + hash === url);

async function startAt(page: Page, path: string): Promise<void> {
  await page.goto(`${path}?route=core`);
  await arriveOnRoute(page, path);
}

test('offers the core path to someone who has seen the tour and glanced at lessons', async ({ page }) => {
  await page.goto('/tour/');
  await link(page, 'make them safe to repeat').hover();
  await expect.poll(() => page.evaluate(() => localStorage['progress'])).toContain('/tour/');
  await link(page, 'make them safe to repeat').click();
  await arriveAt(page, '/production/at-least-once/');
  await searchFor(page, 'ZPOPMIN');
  await answerWrongly(page.locator('[data-predict="next-active"]'));
  await page.goto('/');
  await expect(page.locator('reader-place').getByRole('status')).toContainText('0 of');
  await expect(link(page, /^Continue/)).toHaveCount(0);

  await page.locator('left-off').getByRole('link', { name: 'Start the core path' }).click();
  await arriveOnRoute(page, '/basics/');
  await expectNext(page, /^Core path: 0 of 7 lessons read Next: Sorted sets and job queues/);
});

test('a right answer starts the course in that lesson, and a later one leaves the place alone', async ({ page }) => {
  await page.goto('/r4-03/zpopmin/');
  await answerRightly(page.locator('[data-predict="next-active"]'));
  await page.goto('/finish/');
  await expect(page.getByText(/^The full course has \d+ lessons/)).toBeVisible();
  await page.goto('/r4/');
  await answerRightly(page.locator('[data-predict]').first());
  await expectNext(page, /^Full course: 0 of \d+ lessons read Next: ZPOPMIN/);
});

test('a right answer in the review leaves a new reader on the way to the core path', async ({ page }) => {
  await page.goto('/review/?module=r4-03');
  await page.getByRole('button', { name: 'Start the review' }).click();
  await answerRightly(page.locator('[data-predict]'));
  await expect(nextLink(page)).toHaveAttribute('href', '/basics/?route=core');
  await page.goto('/finish/');
  await expect(page.getByText('You have not finished a lesson yet.')).toBeVisible();
  await page.goto('/');
  await expect(link(page, 'Start the course')).toHaveAttribute('href', '/basics/?route=core');
});

test('on the core path, only a right answer in one of its lessons sets a missing place', async ({ page }) => {
  await startAt(page, '/r4-04/jitter-and-the-herd/');
  await answerRightly(page.locator('[data-predict]').first());
  await page.goto('/');
  await expect(link(page, 'Start the course')).toHaveAttribute('href', '/basics/?route=core');
  await page.goto('/r4/');
  await answerRightly(page.locator('[data-predict]').first());
  await expectNext(page, /^Core path: 0 of 7 lessons read Next: The sorted set/);
});

test('keeps the place through Back, a reload, a typed URL, rereading and a lesson off the route', async ({ page }) => {
  await startAt(page, '/r4/');
  await readToTheEnd(page);
  await nextLink(page).click();
  await link(page, /^Skip to:/).click();
  await arriveOnRoute(page, '/r4-01/zrangebyscore-promotion/');
  await page.goBack();
  await page.reload();
  await page.goto('/production/at-least-once/');
  await page.goto('/build/#step-6');
  for (const path of ['/r4/', '/r4-02/']) {
    await page.goto(path);
    await readToTheEnd(page);
  }
  await expect(nextLink(page)).toContainText('ZRANGEBYSCORE promotion');
  await expectNext(page, /^Core path: 1 of 7 lessons read Next: ZRANGEBYSCORE promotion/);
});

test('follows a route’s link that is opened in a new tab', async ({ page, context }) => {
  await page.goto('/#core-path');
  const [tab] = await Promise.all([context.waitForEvent('page'), link(page, /step 4/).click({ button: 'middle' })]);
  await expect(link(page, 'Continue the course')).toHaveAccessibleDescription(/^Core path.* step 4/);
  await tab.close();
});

test('moves past a skipped step or incident on the same page', async ({ page }) => {
  await page.goto('/build/?route=core#step-2');
  await page.getByRole('button', { name: /^Skip to:/ }).click();
  await expectNext(page, /step 3/);

  await page.goto('/build/?route=full#step-6');
  await link(page, /^Skip to:/).click();
  await link(page, 'Skip this incident').click();
  await expect(page).toHaveURL('/on-call/#refunds');
  await page.goto('/');
  await expect(link(page, 'Continue the course')).toHaveAttribute('href', '/on-call/?route=full#refunds');
});

test('finishes a lesson that was entered at a section only after its opening has been seen', async ({ page }) => {
  const section = page.getByRole('heading', { name: 'The real script' });
  await startAt(page, '/basics/');
  await page.goto('/r4-03/zpopmin/#the-real-script');
  await expect(section).toBeInViewport();
  await endingOf(page).scrollIntoViewIfNeeded();
  await expect(endingOf(page)).toBeInViewport();
  await expect(endingOf(page)).toContainText('End of the lesson');
  await expectNext(page, /0 of 7 lessons read Next: Sorted sets/);

  await page.goto('/r4-03/zpopmin/#the-real-script');
  await expect(section).toBeInViewport();
  await page.getByRole('heading', { level: 1 }).scrollIntoViewIfNeeded();
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
  await readToTheEnd(page);
  await expectNext(page, /1 of 7 lessons read Next: At-least-once delivery/);
});

test('keeps the place of an earlier reader who never chose a route', async ({ page }) => {
  const { progress, route } = storageOf('58b64ad').localStorage;
  expect(route).toBeUndefined();
  const stored = JSON.stringify({ ...JSON.parse(progress!), last: '/r4-05/' });
  await page.addInitScript((text) => void (localStorage['progress'] ??= text), stored);
  await page.goto('/production/memory/');
  await page.goto('/');
  await expect(link(page, 'Continue the course')).toHaveAttribute('href', '/r4-05/?route=full');
});
