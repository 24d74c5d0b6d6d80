/** A worker's tests share one tab, because a page loads in a third of the time once its code and fonts are cached. */
import { test as base, type BrowserContext, type Page } from '@playwright/test';

/** Shared contexts, keyed by the options that cannot change once a context exists. */
const contexts = new Map<string, BrowserContext>();

export const test = base.extend<{ hasOwnBrowser: boolean }>({
  /** Set this for a test that needs an empty cache, a fake clock or a service worker. */
  hasOwnBrowser: [false, { option: true }],
  context: async ({ context, browser, hasOwnBrowser, baseURL, javaScriptEnabled, hasTouch, timezoneId }, use) => {
    if (hasOwnBrowser) return use(context);
    const key = JSON.stringify([baseURL, javaScriptEnabled, hasTouch, timezoneId]);
    if (!contexts.has(key)) contexts.set(key, await browser.newContext());
    await use(contexts.get(key)!);
  },
  page: async ({ context, hasOwnBrowser, viewport, colorScheme, reducedMotion }, use) => {
    const page = context.pages()[0] ?? (await context.newPage());
    if (hasOwnBrowser) return use(page);
    await page.setViewportSize(viewport!);
    await page.emulateMedia({ media: null, forcedColors: 'none', colorScheme, reducedMotion });
    const initScripts: { dispose(): Promise<void> }[] = [];
    const { addInitScript } = Object.getPrototypeOf(page) as Page;
    page.addInitScript = async (...args) => {
      const script = await Reflect.apply(addInitScript, page, args);
      initScripts.push(script);
      return script;
    };
    await use(page);
    await Promise.all(initScripts.map((script) => script.dispose()));
    await resetTab(page);
  },
});

/** Undoes what a test may have changed. After a failure, Playwright starts a new worker anyway. */
async function resetTab(page: Page): Promise<void> {
  const context = page.context();
  await Promise.all(
    context
      .pages()
      .slice(1)
      .map((other) => other.close()),
  );
  if (page.url() === 'about:blank') return;
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await context.setOffline(false);
  // A page may save something as it closes, so storage is cleared from a file that has no scripts.
  await page.goto('favicon.svg');
  await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()));
  await page.mouse.move(0, 0);
  const session = await context.newCDPSession(page);
  await session.send('Page.resetNavigationHistory');
  await session.detach();
}
