/** A page makes no claim about the reader's progress until it has read it. */
import { expect, test } from './fixtures.ts';

const NO_PROGRESS =
  /No progress|not started|not finished a lesson|No queue is saved|Still to learn|to do$|Unsolved|Nothing to review|(?<!Step )\b0 of \d/m;
const SUMMARIES = ['/', '/finish/', '/on-call/'];

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  for (const path of [...SUMMARIES, '/r4-01/', '/r4-06/', '/review/', '/build/', '/embed/zpopmin/']) {
    test(`${path} does not say that there is no progress`, async ({ page }) => {
      await page.goto(path);
      expect(NO_PROGRESS.exec(await page.getByRole('main').innerText())?.[0]).toBeUndefined();
    });
  }
});

test.describe('with scripts blocked', () => {
  test.use({ expectedFaults: /Failed to (load|fetch)/ });

  for (const path of SUMMARIES) {
    test(`${path} offers to load the progress again`, async ({ page }) => {
      await page.route(/_astro\/(finish|Outcome|SkillList|on-call|ReaderPlace)\..*\.js$/, (route) => route.abort());
      await page.goto(path);
      const main = page.getByRole('main');
      expect(NO_PROGRESS.exec(await main.innerText())?.[0]).toBeUndefined();
      await page.unrouteAll();
      await page.getByRole('button', { name: 'Try again' }).click();
      await expect(main).toContainText(NO_PROGRESS, { useInnerText: true });
      await expect(page.getByRole('button', { name: 'Try again' })).toBeHidden();
    });
  }
});
