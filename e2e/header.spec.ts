/** The header: its menus, and how it leaves and returns as the page scrolls. */
import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

const LESSON = '/r4-03/fifo-within-a-tier/';

const headerOf = (page: Page): Locator => page.getByRole('banner');

/** Scrolls to each position in turn, and lets the page respond. */
function scrollThrough(page: Page, ...positions: number[]): Promise<void> {
  return page.evaluate(async (tops) => {
    for (const top of tops) {
      scrollTo({ top, behavior: 'instant' });
      for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    }
  }, positions);
}

async function expectBelowHeader(page: Page, element: Locator): Promise<void> {
  await expect(headerOf(page)).toBeInViewport({ ratio: 1 });
  const { height } = (await headerOf(page).boundingBox())!;
  await expect.poll(async () => (await element.boundingBox())!.y).toBeGreaterThanOrEqual(height);
}

test('leaves on scrolling down, and returns on scrolling up or taking the focus', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto(LESSON);
  const header = headerOf(page);
  await scrollThrough(page, 2000);
  await expect(header).not.toBeInViewport();
  await scrollThrough(page, 1950);
  await expect(header).toBeInViewport({ ratio: 1 });
  await scrollThrough(page, 2000);
  await expect(header).not.toBeInViewport();

  await header.getByRole('button', { name: 'Practice' }).focus();
  await expect(header).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Enter');
  await page.keyboard.press('Tab');
  await expect(header.getByRole('button', { name: 'Close' })).toBeFocused();
  expect(await page.evaluate(() => scrollY)).toBe(2000);
  await scrollThrough(page, 2500);
  await expect(header).toBeInViewport({ ratio: 1 });
});

test('covers neither a linked heading nor a sticky figure', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(LESSON);
  await scrollThrough(page, 200, 80);
  await expectBelowHeader(page, page.locator('.hero > .pair-figure'));

  await scrollThrough(page, 99_999, 3000);
  await page.getByRole('button', { name: 'Lessons' }).click();
  const link = page.getByRole('list', { name: 'On this page' }).getByRole('link').first();
  const heading = page.locator(`[id="${(await link.getAttribute('href'))!.slice(1)}"]`);
  await link.click();
  await expect(heading).toBeInViewport();
  await expectBelowHeader(page, heading);
});

test('stays away while it would cover the workshop’s task, and in a short window', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/r4-06/');
  const task = page.locator('.workshop-header');
  const { y } = (await task.boundingBox())!;
  await scrollThrough(page, y + 40, y);
  expect((await task.boundingBox())!.y).toBeCloseTo(0, 0);
  await expect(headerOf(page)).not.toBeInViewport();

  await page.setViewportSize({ width: 844, height: 390 });
  await scrollThrough(page, 2500, 2400);
  await expect(headerOf(page)).not.toBeInViewport();
});

test('the lesson menu opens at the current page and closes again', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/r4-06/');
  const menu = page.getByRole('navigation', { name: 'Lessons' });
  await page.getByRole('button', { name: 'Lessons' }).click();
  await expect(menu.locator('[aria-current]')).toBeFocused();
  await expect(menu.locator('[aria-current]')).toBeInViewport();
  await expectNoAxeViolations(page);
  await menu.getByRole('button', { name: 'Close' }).click();
  await expect(menu).toBeHidden();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 320, height: 568 } });

  test('fits on one row of a small phone and opens its menus', async ({ page }) => {
    await page.goto(LESSON);
    expect((await headerOf(page).boundingBox())!.height).toBeLessThan(60);
    for (const [name, links] of [
      ['Practice', ['Review', 'Build a queue', 'On call', 'Workshop', 'Teach this in an hour']],
      ['Tools', ['Lab', 'Playground', 'Inspect a queue', 'Field notes', 'Cheat sheet', 'Glossary', 'Sources']],
    ] as const) {
      await headerOf(page).getByRole('button', { name }).click();
      const menu = page.getByRole('navigation', { name });
      await expect(menu).toBeInViewport({ ratio: 1 });
      await expect(menu.getByRole('link')).toContainText([...links]);
    }
  });
});
