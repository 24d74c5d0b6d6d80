import type { Page } from '@playwright/test';
import { test as base } from './fixtures.ts';

const AS_FOR_MOST = {
  media: 'screen',
  colorScheme: 'light',
  forcedColors: 'none',
  reducedMotion: 'no-preference',
} as const;

/** With JavaScript and without. */
const tabs = new Map<boolean, Page>();

/**
 * For tests that open page after page: those of a worker do so in one tab, as a reader does. A tab for each test costs more
 * than what is read in it: a process, the fonts, all code compiled anew. An init script, or what the browser is told by its
 * own protocol, outlives a test that does not take it back; after one that fails, Playwright starts another worker.
 */
export const test = base.extend({
  context: async ({ browser, baseURL, permissions, serviceWorkers, javaScriptEnabled }, use) => {
    if (!tabs.has(javaScriptEnabled)) {
      const kept = await browser.newContext({
        baseURL: baseURL!,
        permissions: permissions!,
        serviceWorkers,
        javaScriptEnabled,
      });
      tabs.set(javaScriptEnabled, await kept.newPage());
    }
    await use(tabs.get(javaScriptEnabled)!.context());
  },
  page: async ({ context, javaScriptEnabled, baseURL, viewport }, use) => {
    const page = tabs.get(javaScriptEnabled)!;
    await page.setViewportSize(viewport!);
    await page.emulateMedia(AS_FOR_MOST);
    await use(page);
    // Nothing of it goes on, and nothing is kept.
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await page.goto('about:blank');
    const session = await context.newCDPSession(page);
    await session.send('Storage.clearDataForOrigin', {
      origin: new URL(baseURL!).origin,
      storageTypes: 'local_storage',
    });
    await session.detach();
  },
});
