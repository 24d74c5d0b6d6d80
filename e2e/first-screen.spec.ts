/** On a laptop, each tool's main action and the start of its result need no scrolling. */
import { expect, test } from './fixtures.ts';

const TOOLS = [
  { path: '/lab/', action: 'Run', result: '.run-rows' },
  { path: '/build/', action: 'Check', result: '.build-headline' },
  { path: '/on-call/', action: /^Start/, result: 'h3:has-text("Read the logs")' },
  { path: '/inspect/', action: 'Starved jobs', result: '.inspector-headline:not(:empty)' },
  { path: '/playground/', action: 'Run', result: '.key-card' },
  { path: '/review/', action: 'Start the review', result: '[data-predict] input' },
];

test.use({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });

for (const { path, action, result } of TOOLS) {
  test(`${path} has its main action and its result on the first screen`, async ({ page }) => {
    await page.goto(path);
    const name = { name: action, exact: true };
    const actions = page.getByRole('main').locator(page.getByRole('button', name).or(page.getByRole('link', name)));
    await expect(actions.last()).toBeInViewport({ ratio: 1 });

    await actions.first().click();
    const start = page.locator(result).first();
    await expect(start).toBeVisible({ timeout: 30_000 });
    // Some tools scroll to their result, so this is measured from the top of the page.
    expect(await start.evaluate((element) => element.getBoundingClientRect().bottom + scrollY)).toBeLessThan(900);
  });
}
