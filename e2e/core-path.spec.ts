/** A new reader takes the core path on a phone, from the home page to its closing page and back. */
import { readFileSync } from 'node:fs';
import { CORE_LESSONS, CORE_PATH, FINISH_PATH } from '#site/routes.ts';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { arriveAt, endingOf, nextLink, readToTheEnd } from './reading.ts';

test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

const QUEUE = `// <b>mine</b>\n${readFileSync('src/practice/build/steps/crashes/solution.js', 'utf8')}`;

test('alternates reading and building, and credits only what was passed', async ({ page }) => {
  test.setTimeout(240_000);
  const main = page.getByRole('main');
  await page.goto('/');
  await page.getByRole('link', { name: 'Start the course', exact: true }).tap();

  for (const { url } of CORE_PATH) {
    await page.waitForURL(({ pathname, hash }) => pathname + hash === url);
    if (CORE_LESSONS.includes(url)) {
      const position = `Lesson ${CORE_LESSONS.indexOf(url) + 1} of ${CORE_LESSONS.length}`;
      await expect(page.getByRole('navigation', { name: 'Breadcrumb' }).locator('div:visible')).toContainText(position);
      await readToTheEnd(page);
      await expect(endingOf(page)).toContainText('Lesson read');
      await expect(endingOf(page)).toContainText(position);
      await expectNoAxeViolations(page, undefined, '.ending');
      // A phone offers the next lesson first, and the step that comes before it second.
      const step = endingOf(page).getByRole('link', { name: /^Or try it yourself/ });
      if (url === '/r4/') await expect(nextLink(page)).toHaveAttribute('href', /zrangebyscore-promotion/);
      await ((await step.isVisible()) ? step : nextLink(page)).tap();
    } else if (['/build/#step-1', '/build/#step-2', '/build/#step-3'].includes(url)) {
      await expect(main.getByText(/^Skip to:/)).toBeVisible();
      await expect(main.getByRole('button', { name: 'Start from our code' })).toHaveCount(url.endsWith('1') ? 0 : 1);
      if (url.endsWith('1'))
        await page
          .getByLabel('Open a file')
          .setInputFiles({ name: 'queue.js', mimeType: 'text/javascript', buffer: Buffer.from(QUEUE) });
      await expect(page.getByRole('textbox', { name: /queue\.js/ })).toContainText('mine');
      await page.getByRole('button', { name: 'Check', exact: true }).tap();
      await main.getByText(/^Next: /).tap({ timeout: 60_000 });
    } else await main.getByText(/^Skip (to:|this incident)/).tap();
  }

  await arriveAt(page, FINISH_PATH);
  await expect(main).toContainText('The core path has 3 build steps and 1 incident left.');
  await expect(main).toContainText('taking the same job You can do this');
  await expect(main).toContainText('after its worker crashes Ready to practise');
  await main.getByText('Show your code').tap();
  await expect(page.getByRole('group', { name: 'Your queue’s code' })).toHaveText(QUEUE);
  await expectNoAxeViolations(page);

  await page.getByRole('banner').getByRole('link', { name: 'Time, Delay & Priority' }).tap();
  await arriveAt(page, '/');
  await expect(page.locator('left-off')).toContainText('Next: On call');
});
