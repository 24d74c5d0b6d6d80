/** What must hold for every page, checked on one visit: its weight, layout shift, accessibility and width. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, Request } from '@playwright/test';
import { coursePage } from '#site/course-map.ts';
import { COLOURS, expectNoAxeViolations } from './axe.ts';
import { countAsleep, expect, test, wake, withLargeText } from './fixtures.ts';
import { expectNoShift, watchShifts } from './layout-shift.ts';
import { EDITOR_PAGES, PAGES } from './pages.ts';

/** Bytes as sent (compressed), JavaScript, CSS, fonts and HTML together, with the first figure live. */
const MAX_BYTES = 300_000;
/** These pages open with a code editor or a formula parser. */
const MAX_TOOL_BYTES = 350_000;
/** The stylesheets in a page's HTML, which block its first paint. */
const MAX_BLOCKING_BYTES = 30_000;
/** Their number matters too, because HTTP/1.1 fetches only six at a time. */
const MAX_BLOCKING_SHEETS = 8;
/** These pages have more figures or tools with styles of their own. */
const MAX_BLOCKING_SHEETS_BY_PAGE = {
  '/build/': 10,
  '/r4-01/score-is-the-fire-time/': 10,
  '/r4-01/sweep-on-the-workers-path/': 9,
  '/r4-01/zrangebyscore-promotion/': 11,
  '/r4-03/fifo-within-a-tier/': 9,
  '/tour/': 11,
};
const SAMPLE_LESSON = '/r4/';

/** The page's width, including any overflow. */
const widthOf = (page: Page): Promise<number> => page.evaluate(() => document.documentElement.scrollWidth);

test.beforeEach(async ({ page }) => {
  await page.addInitScript(watchShifts);
  // The delay makes the page paint before its scripts and fonts arrive. Routing also turns the cache off.
  await page.route(/\.(?:js|woff2)$/, async (route) => {
    await sleep(200);
    await route.continue();
  });
});

for (const path of PAGES) {
  const tag = path === SAMPLE_LESSON ? ['@quick'] : [];
  test(`${path} is light, stable and accessible, and fits a phone`, { tag }, async ({ page }) => {
    // axe is slow on long pages.
    test.slow();
    const requests: Request[] = [];
    const collect = (request: Request) => requests.push(request);
    page.on('requestfinished', collect);
    const html = await open(page, path, 1440);
    page.off('requestfinished', collect);
    const isBlocking = (request: Request) =>
      html.includes(`rel="stylesheet" href="${new URL(request.url()).pathname}"`);
    const [bytes, blocking] = [await weigh(requests), await weigh(requests.filter(isBlocking))];
    console.log(`${path} sends ${bytes} bytes, of which ${blocking} block the first paint`);
    expect(bytes).toBeLessThanOrEqual([...EDITOR_PAGES, '/score/'].includes(path) ? MAX_TOOL_BYTES : MAX_BYTES);
    expect(blocking).toBeGreaterThan(0);
    expect(blocking).toBeLessThanOrEqual(MAX_BLOCKING_BYTES);
    const sheets = html.match(/<link rel="stylesheet"(?![^>]*media="print")/g);
    expect(sheets.length).toBeLessThanOrEqual(MAX_BLOCKING_SHEETS_BY_PAGE[path] ?? MAX_BLOCKING_SHEETS);

    await page.unrouteAll({ behavior: 'wait' });
    for (const figure of (await page.locator('figure[data-figure]:visible').all()).slice(1)) await wake(figure);
    await expectNoShift(page);

    // Otherwise axe could measure a colour in the middle of a transition.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await expect(page.locator('h1')).toHaveCount(1);
    await page.evaluate(() => {
      scrollTo(0, 0);
      document.querySelector('.deeper')?.setAttribute('open', '');
    });
    await expect.poll(() => page.evaluate(countAsleep)).toBe(0);
    await expectNoAxeViolations(page);
    await page.emulateMedia({ colorScheme: 'dark' });
    await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
    await expectNoAxeViolations(page, COLOURS);

    // This is the narrowest screen on which the marked parts of a line stay whole.
    await page.setViewportSize({ width: 360, height: 640 });
    expect(await page.evaluate(findCutListings)).toEqual([]);
    await page.setViewportSize({ width: 320, height: 640 });
    await expect.poll(() => widthOf(page)).toBe(320);
    expect(await page.evaluate(findCutListings)).toEqual([]);
    await withLargeText(page, async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      expect(await page.evaluate(() => getComputedStyle(document.documentElement).fontSize)).toBe('32px');
      await expect.poll(() => widthOf(page), 'at 200%').toBe(390);
    });

    // figures.spec.ts turns animations off, so this is where an error in one would show.
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.evaluate(async () => {
      for (const button of document.querySelectorAll<HTMLElement>('figure [data-main]')) button.click();
      for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
    });
  });
}

// Lessons share a layout, and figures.spec.ts loads each of their figures on a phone.
for (const path of PAGES.filter((other) => other === SAMPLE_LESSON || !coursePage(other)?.code)) {
  test(`${path} loads without layout shift on a phone`, async ({ page }) => {
    await open(page, path, 390);
    await expectNoShift(page);
  });
}

for (const path of [SAMPLE_LESSON, '/teach/', '/embed/workshop/']) {
  test(`${path} has its final widths before its content arrives`, async ({ page }) => {
    const readWidths = () =>
      page.locator('main').evaluate((main) => [main.clientWidth, getComputedStyle(main).getPropertyValue('--measure')]);
    await page.setViewportSize({ width: 1440, height: 900 });
    const html = await (await page.goto(path))!.text();
    const widths = await readWidths();
    const body = html.match(/^.*?<main[^>]*>/s)![0].replaceAll(/<script.*?<\/script>/gs, '');
    await page.route(page.url(), (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.reload();
    await expect(page.locator('main')).toBeEmpty();
    expect(await readWidths()).toEqual(widths);
  });
}

/** Returns the start of each listing that would have to be scrolled sideways. Runs in the page. */
function findCutListings(): string[] {
  return [...document.querySelectorAll('main pre')]
    .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth + 1)
    .map(({ textContent }) => textContent.slice(0, 40));
}

async function weigh(requests: readonly Request[]): Promise<number> {
  const sizes = await Promise.all(requests.map((request) => request.sizes()));
  return sizes.reduce((sum, { responseBodySize }) => sum + responseBodySize, 0);
}

/** Opens a page and waits until its first figure is interactive. Returns the HTML as it was sent. */
async function open(page: Page, path: string, width: number): Promise<string> {
  await page.setViewportSize({ width, height: 900 });
  const html = await (await page.goto(path))!.text();
  const hero = page.locator('figure[data-figure]:visible').first();
  if ((await hero.count()) > 0) await wake(hero);
  await page.waitForLoadState('networkidle');
  return html;
}
