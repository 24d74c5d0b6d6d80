/** How the prose and a figure work together: the dock, Back, job names and the tab order. */
import { press } from '#course/figures/testing/contract.ts';
import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { contentOf, openFigure, stepOf } from './figures.ts';
import { expect, scrollOf, test, wake, withLargeText } from './fixtures.ts';

const LESSON = '/r4-03/zpopmin/';

/** Clicks a phrase that is far below its figure. */
async function clickDistantPhrase(page: Page, figure = 'zpopmin') {
  const phrase = page.locator(`a[data-figure-to-show="${figure}"]:visible`).last();
  await phrase.evaluate((link) => link.scrollIntoView({ block: 'end', behavior: 'instant' }));
  await phrase.click();
  return phrase;
}

for (const [side, width, height, lesson, figure] of [
  ['bottom', 390, 664, LESSON, 'zpopmin'],
  ['side', 1440, 800, '/r4-01/promote-one-by-name/', 'promote-one'],
] as const) {
  test(`at ${width} px, the drawing docks at the ${side} without covering the phrase`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(lesson);
    const phrase = await clickDistantPhrase(page, figure);
    const dock = page.locator('[data-dock]');
    await expect(dock).toHaveAttribute('data-dock', side);
    await expect(dock.locator('[data-stage]')).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator(`#${figure}`)).not.toHaveAttribute('data-step', '0');
    await expect(phrase).toBeFocused();
    const isUncovered = () =>
      page.evaluate(() => {
        const focused = document.activeElement;
        const [{ x, y, width: w, height: h }] = focused.getClientRects();
        const covering = document.elementFromPoint(x + w / 2, y + h / 2);
        return covering !== null && !covering.closest('[data-dock]');
      });
    expect(await isUncovered()).toBe(true);
    await expectNoAxeViolations(page);

    await page.keyboard.press('Escape');
    await expect(dock).toHaveCount(0);
    await expect(phrase).toBeFocused();

    await phrase.press('Enter');
    for (let tab = 0; tab < 3; tab++) {
      await page.keyboard.press('Tab');
      // Tab scrolls smoothly, so wait until the focused element has stopped moving.
      await expect.poll(async () => (await scrollOf(page)) - (await scrollOf(page))).toBe(0);
      await expect.poll(isUncovered).toBe(true);
    }
  });
}

test('on a small phone, the dock shows the whole drawing and leaves room for the paragraph', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 568 });
  await page.goto(LESSON);
  await clickDistantPhrase(page);
  const dock = page.locator('[data-dock]');
  await expect(dock.locator('[data-stage]')).toBeInViewport({ ratio: 0.99 });
  expect((await dock.boundingBox()).y).toBeGreaterThan(150);
});

/** Docks a phrase's figure, and measures the space above the phrase and between its paragraph and the dock. */
async function measureDockedText(page: Page) {
  await page.goto(LESSON);
  const phrase = await clickDistantPhrase(page);
  const dock = await page.locator('[data-dock="bottom"]').boundingBox();
  const paragraphEnd = await phrase.evaluate((link) => link.closest('p').getBoundingClientRect().bottom);
  return { above: (await phrase.boundingBox()).y, below: dock.y - paragraphEnd };
}

test('a bottom dock leaves the rest of the paragraph visible', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const { above, below } = await measureDockedText(page);
  expect(above).toBeGreaterThan(0);
  expect(below).toBeGreaterThan(0);
});

test('a bottom dock moves the phrase to the top if the rest of its paragraph does not fit', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 500 });
  const { above, below } = await measureDockedText(page);
  expect(below).toBeLessThan(0);
  expect(above).toBeGreaterThan(0);
  expect(above).toBeLessThan(20);
  await expect(page.getByRole('banner')).not.toBeInViewport({ ratio: 0.1 });
});

/** Scrolls until a phrase's paragraph ends `y` px below the top of the screen, and returns where it settles. */
const scrollParagraphTo = (phrase: Locator, y: number) =>
  phrase.evaluate(async (link, target) => {
    const paragraph = link.closest('p, li');
    scrollBy({ top: paragraph.getBoundingClientRect().bottom - target, behavior: 'instant' });
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    return paragraph.getBoundingClientRect().bottom;
  }, y);

test('a bottom dock closes once its paragraph has scrolled away, without moving the page', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/r4-03/fifo-within-a-tier/');
  const phrase = await clickDistantPhrase(page, 'counter-toggle');
  const dock = page.locator('[data-dock="bottom"]');
  await expect(dock).toBeVisible();
  await scrollParagraphTo(phrase, 10);
  await expect(dock).toBeVisible();
  expect(Math.abs((await scrollParagraphTo(phrase, -100)) + 100)).toBeLessThan(1);
  await expect(dock).toHaveCount(0);
});

test('a side dock stays open after its paragraph has scrolled away', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 800 });
  await page.goto('/r4-01/promote-one-by-name/');
  const phrase = await clickDistantPhrase(page, 'promote-one');
  const dock = page.locator('[data-dock="side"]');
  await expect(dock).toBeVisible();
  await scrollParagraphTo(phrase, -100);
  await expect(dock).toBeVisible();
});

test('the dock’s buttons close it or go to the figure', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(LESSON);
  const phrase = await clickDistantPhrase(page);
  await page.locator('[data-dock]').getByRole('button', { name: 'Close' }).click();
  await expect(phrase).toBeFocused();
  await phrase.click();
  await page.getByRole('button', { name: 'Go to the figure' }).click();
  await expect(page.locator('[data-dock]')).toHaveCount(0);
  await expect(page.locator('#zpopmin [data-main]')).toBeFocused();
  await expect(page.locator('#zpopmin [data-stage]')).toBeInViewport({ ratio: 0.99 });
});

test('Back returns to the reader’s own steps after two phrases', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'zpopmin', LESSON);
  for (const name of ['Pop one job', 'Pop one job', 'Pop one job', 'Add urgent']) await press(name)(figure);
  const own = await contentOf(figure);
  for (const name of ['a busy day', 'One call to ZPOPMIN']) await page.getByRole('link', { name }).click();
  await expect(stepOf(figure)).toHaveText('Step 1 of 1');
  await page.keyboard.press('Escape');

  await press('Back')(figure);
  await expect(stepOf(figure)).toHaveText('Step 4 of 4');
  expect(await contentOf(figure)).toEqual(own);
  await press('Back')(figure);
  await expect(stepOf(figure)).toHaveText('Step 3 of 4');
});

test('a phrase that wakes its figure doesn’t count as the reader’s own steps', async ({ page }) => {
  const { promise: released, resolve: release } = Promise.withResolvers();
  await page.route(/_astro\/client\..*\.js$/, (route) => released.then(() => route.continue()));
  await page.goto(LESSON, { waitUntil: 'domcontentloaded' });
  const figure = page.locator('figure#zpopmin');
  await page.getByRole('link', { name: 'a busy day' }).click();
  await expect(page).toHaveURL(/zpopmin=1\.busy/);
  await expect(figure).toHaveAttribute('data-step', '0');
  await expect(page.locator('[data-dock]')).toHaveCount(0);
  release();
  await wake(figure);
  await expect(stepOf(figure)).toHaveText('Step 1 of 1');

  await page.getByRole('link', { name: 'One call to ZPOPMIN' }).click();
  await page.keyboard.press('Escape');
  await press('Back')(figure);
  await expect(stepOf(figure)).toHaveText('Step 0 of 1');
});

test('hovering over a job’s name highlights the job', async ({ page }) => {
  const figure = await openFigure(page, 'counter-toggle', '/r4-03/fifo-within-a-tier/');
  await page.locator('.pair-text p > code', { hasText: 'zeta' }).first().hover();
  await expect(figure.locator('[data-job="zeta"]')).toHaveAttribute('data-highlight');
  await expect(figure.locator('[data-job="alpha"]')).not.toHaveAttribute('data-highlight');
});

test('the first Tab makes every figure ready, however far down', async ({ page }) => {
  await page.goto('/r4/');
  const button = page.locator('figure [data-main]').last();
  await expect(button).toBeDisabled();
  await page.keyboard.press('Tab');
  await expect(button).toBeEnabled();
  await expect(button).not.toBeInViewport();
});

test('a drawing grows with the reader’s text size, and can still be dragged', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  const figure = await openFigure(page, 'clock', '/r4-01/');
  const labelHeight = async () => (await figure.locator('.job-labels > b').first().boundingBox())?.height;
  const normal = await labelHeight();
  await withLargeText(page, async () => {
    await expect.poll(labelHeight).toBeCloseTo(2 * normal, 0);

    const handle = figure.getByRole('slider', { name: 'now', exact: true });
    await handle.scrollIntoViewIfNeeded();
    const before = await handle.boundingBox();
    const [x, y] = [before.x + before.width / 2, before.y + before.height / 2];
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + 100, y + 100, { steps: 4 });
    await page.mouse.up();
    const after = await handle.boundingBox();
    expect(Math.abs(Math.hypot(after.x - before.x, after.y - before.y) - 100)).toBeLessThan(15);
  });
});
