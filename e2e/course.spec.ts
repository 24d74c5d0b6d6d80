/** The course as a reader goes through it: from the front page to the last, by its own links, answering what each page asks. */
import { COURSE } from '#site/course-map.ts';
import { expect, test } from './fixtures.ts';
import { answerRightly, readToTheEnd } from './reading.ts';

/** A walk of the whole course, on a machine that may be busy with other things. */
const LONGEST_WALK = 600_000;

test('a reader walks the course from start to end', async ({ page }) => {
  test.setTimeout(LONGEST_WALK);
  await page.goto('/');
  await page.getByRole('link', { name: 'Start the course' }).click();

  const walked = ['/'];
  const next = page.getByRole('link', { name: /^Next/ });
  do {
    const path = new URL(page.url()).pathname;
    walked.push(path);
    for (const prediction of await page.locator('[data-predict]').all()) await answerRightly(prediction);
    if (COURSE.some(({ url, code }) => url === path && code)) await readToTheEnd(page);
    if (!(await next.isVisible())) break;
    await next.click();
    await page.waitForURL((url) => url.pathname !== path);
  } while (walked.length < COURSE.length);

  expect(walked).toEqual(COURSE.map(({ url }) => url));
  await page.goto('/');
  await expect(page.locator('reader-place').getByRole('status')).toHaveText(
    /^(\d+) of \1 lessons read, (\d+) of \2 questions answered correctly\.$/,
  );
});
