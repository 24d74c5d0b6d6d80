import type { RequestListener } from 'node:http';
import type { Page } from '@playwright/test';
import { listen } from '../scripts/serve/listen.mjs';
import { site } from '../scripts/serve/site.ts';
import { test as base } from './fixtures.ts';

interface Host {
  /** A built site, and the path that it was built for. */
  readonly folder: string;
  readonly path: string;
}

interface Server {
  /** What answers at the address of the course, from now on. */
  answer: RequestListener;
}

/** The tests' own `test`, with the service worker, and with the course at an address of its own whose server a test may change. */
export const test = base.extend<{ host: Host; server: Server }>({
  host: [{ folder: 'dist', path: '/' }, { option: true }],
  server: ({ host }, use) => use({ answer: site(host.folder) }),
  baseURL: async ({ host, server }, use) => {
    const { port, close } = await listen('0', (request, response) => server.answer(request, response));
    // Not `localhost`, which the worker gives all the time that it needs.
    await use(`http://course.localhost:${port}${host.path}`);
    close();
  },
  serviceWorkers: 'allow',
  hasOwnBrowser: true,
});

/** As in a tunnel, where the network is there and says nothing. */
export const NO_ANSWER: RequestListener = () => {};

/** Resolves when what the site serves is kept. */
export async function untilKept(page: Page): Promise<void> {
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
}
