/** A new reader takes the core path on a phone, from the home page to its end and back. */
import { LESSONS } from '#site/course-map.ts';
import { CORE_PATH } from '#site/routes.ts';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { arriveAt, endingOf, nextLink, readToTheEnd } from './reading.ts';

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

const FIRST_UNREAD = LESSONS.find(({ url }) => !CORE_PATH.includes(url))!;

test('acknowledges the finished core path and leads on to an unread lesson', async ({ page }) => {
  test.slow();
  const ending = endingOf(page);
  await page.goto('/');
  await page.getByRole('link', { name: 'Start the course', exact: true }).tap();

  for (const [index, path] of CORE_PATH.entries()) {
    await arriveAt(page, path);
    const position = `Lesson ${index + 1} of ${CORE_PATH.length}`;
    await expect(page.getByRole('navigation', { name: 'Breadcrumb' })).toContainText(position);
    await expect(ending).not.toContainText('complete');
    await readToTheEnd(page);
    await expect(ending).toContainText(position);
    if (path === CORE_PATH.at(-1)) break;
    await expect(ending).toContainText('Lesson complete');
    await nextLink(page).tap();
  }

  await expect(ending).toContainText('Core path complete');
  await expect(ending.getByRole('link')).toContainText(['Review the core path', FIRST_UNREAD.title]);
  await expectNoAxeViolations(page, undefined, '.ending');
  await nextLink(page).tap();
  await arriveAt(page, '/review/');
  await expect(nextLink(page)).toContainText(FIRST_UNREAD.title);

  await page.getByRole('banner').getByRole('link', { name: 'Time, Delay & Priority' }).tap();
  await arriveAt(page, '/');
  await expect(page.locator('left-off')).toContainText('Core path complete');
  await page.getByRole('link', { name: 'Continue the course' }).tap();
  await arriveAt(page, FIRST_UNREAD.url);
  await expect(nextLink(page)).not.toHaveAttribute('href', /route=core/);
});
