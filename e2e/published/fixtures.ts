import { listen } from '../../scripts/serve/listen.mjs';
import { site } from '../../scripts/serve/site.ts';
import { test as base } from '../fixtures.ts';

/** The course as `npm test -- published` has built it, for https://example.org/x/. */
export const FOLDER = '.astro/published';

/** The tests' own `test`, on that build: a page is `r4/` here, and whatever is asked for outside `/x/` is a fault. */
export const test = base.extend<object, { address: string }>({
  address: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads what a fixture needs from here
    async ({}, use) => {
      const { port, close } = await listen('0', site(FOLDER));
      await use(`http://localhost:${port}/x/`);
      close();
    },
    { scope: 'worker' },
  ],
  baseURL: ({ address }, use) => use(address),
});
