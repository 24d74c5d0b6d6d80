/** The switch in the counter's drawing brings the animation into view, and otherwise leaves the page still. */
import type { Locator } from '@playwright/test';
import { ANOTHER_SITE, articleWith } from './another-site.ts';
import { openFigure } from './figures.ts';
import { expect, scrollOf, test } from './fixtures.ts';

test.use({ hasOwnBrowser: true, hasTouch: true, viewport: { width: 390, height: 664 } });

const LESSON = '/r4-03/fifo-within-a-tier/';

/** Taps the drawn switch where it is, because `locator.tap()` may scroll first. */
async function tapSwitch(figure: Locator): Promise<void> {
  const drawnSwitch = figure.locator('.incr-counter:visible > button:enabled');
  const before = await drawnSwitch.getAttribute('aria-checked');
  const { x, y, width, height } = await drawnSwitch.boundingBox();
  await figure.page().touchscreen.tap(x + width / 2, y + height / 2);
  await expect(drawnSwitch).not.toHaveAttribute('aria-checked', before);
}

async function expectInView(figure: Locator): Promise<void> {
  for (const part of ['.card-status', '[data-stage]'])
    await expect(figure.locator(part)).toBeInViewport({ ratio: 0.99 });
}

test('a tap on the first screen scrolls just enough to show the drawing and its caption', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto(LESSON);
  const figure = page.locator('figure#counter-toggle');
  await expect(figure.locator('.card-status')).not.toBeInViewport();
  await tapSwitch(figure);
  await expectInView(figure);
  await expect(figure.getByRole('switch', { name: 'INCR counter' })).not.toBeInViewport({ ratio: 0.1 });
});

test('a tap leaves a drawing at the top of the window still, unless the header covers it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(LESSON);
  const figure = page.locator('figure#counter-toggle');
  const [stage, header] = [figure.locator('[data-stage]'), page.locator('.masthead')];
  await stage.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 10));
  await expect(header).toHaveAttribute('data-away');
  const before = await scrollOf(page);
  await tapSwitch(figure);
  expect(await scrollOf(page)).toBe(before);

  await page.evaluate(() => scrollBy(0, -30));
  await expect(header).toBeInViewport({ ratio: 1 });
  await tapSwitch(figure);
  await expect.poll(async () => (await stage.boundingBox()).y).toBeGreaterThan((await header.boundingBox()).height);
});

test('a tap in the dock leaves the page still', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'counter-toggle', LESSON);
  await page.getByRole('link', { name: 'Turn the counter on' }).tap();
  await expect(figure.getByRole('switch', { name: 'INCR counter' })).toBeChecked();
  const before = await scrollOf(page);
  await tapSwitch(figure);
  expect(await scrollOf(page)).toBe(before);
  await expect(figure.locator('[data-dock]')).toBeVisible();
});

test.describe('in an embed', () => {
  test.use({ expectedFaults: new RegExp(`^request: ${ANOTHER_SITE}`) });

  test('a tap scrolls the page around the frame', async ({ page, baseURL }) => {
    const article = await articleWith(
      `<iframe style="margin-top: 400px; border: 0" width="370" height="750" src="${baseURL}/embed/counter-toggle/"></iframe>`,
    );
    await page.goto(article.address).finally(article.close);
    const figure = page.frameLocator('iframe').locator('figure');
    await expect(figure.locator('.card-status')).not.toBeInViewport();
    await tapSwitch(figure);
    await expectInView(figure);
  });
});

test('only `abc` completes the challenge that names it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'counter-toggle', '/r4-03/fifo-within-a-tier/');
  const goal = figure.locator('[data-goal="first-come"]');
  async function add(name: string): Promise<void> {
    await figure.getByRole('textbox', { name: 'Job name' }).fill(name);
    await figure.getByRole('button', { name: 'Add job' }).click();
  }
  await figure.getByRole('switch', { name: 'INCR counter' }).click();
  await figure.getByRole('button', { name: 'Options' }).click();
  await add('10');
  await expect(figure).toContainText('Your job runs 4th');
  await expect(goal).not.toHaveAttribute('data-reached');
  await add('abc');
  await expect(goal).toHaveAttribute('data-reached');
});
