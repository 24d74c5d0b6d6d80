import { expect, type ConsoleMessage, type Locator, type Page, type Request, type WebError } from '@playwright/test';
import { test as base } from './one-tab.ts';

export { expect };

/**
 * Playwright's `test`, which also fails when a page of the test's context logs an error (as Chromium does for whatever
 * the content security policy blocks, a missing file, React's hydration), throws, or asks for anything elsewhere.
 */
export const test = base.extend<{ faults: void; expectedFaults: RegExp | undefined }>({
  /** The faults that a test provokes. */
  expectedFaults: [undefined, { option: true }],
  page: async ({ page }, use) => {
    // Controls are disabled until they hydrate. Unlike click(), press() doesn't wait for that and would lose the key.
    const locators: Locator = Object.getPrototypeOf(page.locator('body'));
    const { press } = locators;
    locators.press = function (this: Locator, ...args) {
      return press.apply(this.locator(':scope:not(:disabled)'), args);
    };
    await use(page);
    locators.press = press;
  },
  faults: [
    async ({ context, baseURL, expectedFaults }, use) => {
      const faults: string[] = [];
      const home = new URL(baseURL!).href;
      const onConsole = (message: ConsoleMessage): void => {
        const { url } = message.location();
        // A full Chromium asks for this icon when the tab is cleared on a file that is not a page.
        if (message.type() === 'error' && !url.endsWith('/favicon.ico'))
          faults.push(`console: ${message.text()} (${url})`);
      };
      const onError = (thrown: WebError): void => {
        faults.push(`thrown: ${thrown.error().stack || thrown.error()}`);
      };
      const onRequest = (request: Request): void => {
        const url = request.url();
        if (url.startsWith('http') && !url.startsWith(home)) faults.push(`request: ${url}`);
      };
      context.on('console', onConsole).on('weberror', onError).on('request', onRequest);
      await use();
      context.off('console', onConsole).off('weberror', onError).off('request', onRequest);
      expect(faults.filter((fault) => !expectedFaults?.test(fault))).toEqual([]);
    },
    { auto: true },
  ],
});

/** Brings a figure into view and waits until it answers to the reader. */
export async function wake(figure: Locator): Promise<void> {
  // A script figure is drawn anew when its script has come, so what was found once may be gone.
  await expect(async () => {
    await figure.evaluate((element) => element.closest('details')?.setAttribute('open', ''));
    await figure.scrollIntoViewIfNeeded({ timeout: 2000 });
    await expect(figure.locator('button:enabled:visible').first()).toBeVisible({ timeout: 2000 });
    // A question's buttons are enabled before it hydrates.
    await expect(figure.and(figure.page().locator('astro-island[ssr] > *'))).toHaveCount(0, { timeout: 2000 });
    await expect(figure.locator('[data-stage] [data-assumed]:visible')).toHaveCount(0, { timeout: 2000 });
  }).toPass({ timeout: 60_000 });
}

/** How many parts of the page that are in view do not answer to the reader yet. It runs in the page. */
export function countAsleep(): number {
  return [...document.querySelectorAll('astro-island[ssr] > :first-child')].filter((part) => {
    const { top, bottom } = part.getBoundingClientRect();
    return bottom > 0 && top < innerHeight;
  }).length;
}

/** Reads the scroll position after a few frames, by which time an instant scroll has happened. */
export function scrollOf(page: Page): Promise<number> {
  return page.evaluate(async () => {
    for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
    return scrollY;
  });
}

/** Leaves no room in the site's localStorage. */
export async function fillStorage(page: Page): Promise<void> {
  await page.goto('/404.html');
  await page.evaluate(() => {
    for (let size = 2 ** 21, kept = 0; size >= 1;) {
      try {
        localStorage.setItem(`filler ${kept}`, 'x'.repeat(size));
        kept += 1;
      } catch {
        size /= 2;
      }
    }
  });
}

/** Runs checks with the browser's text size at 200%. */
export async function withLargeText(page: Page, check: () => Promise<void>): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  await check();
  await session.send('Page.setFontSizes', { fontSizes: { standard: 16 } });
  await session.detach();
}
