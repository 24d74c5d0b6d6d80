import { defineConfig } from '@playwright/test';
import { findProgram } from './scripts/setup/programs.mjs';

/** Tests run against the built site on a free port, or with BASE_URL against a server that is already there. */
const { BASE_URL, SITE_PORT } = process.env;

export default defineConfig({
  testDir: 'e2e',
  // Much of a test is waiting: for a page, an animation, a sentence that is spoken when nothing moves any more.
  workers: '150%',
  fullyParallel: true,
  forbidOnly: Boolean(process.env.CI),
  // Generous, for a machine that is busy with other things.
  timeout: 60_000,
  expect: { timeout: 10_000 },
  projects: [
    { name: 'chromium', testIgnore: ['engines/**', 'published/**'] },
    { name: 'published', testMatch: 'published/*.spec.ts' },
    { name: 'engines', testMatch: 'engines/*.spec.ts' },
  ],
  use: {
    // What is kept for reading offline would answer in place of the site; offline.spec.ts lets it.
    serviceWorkers: 'block',
    permissions: ['clipboard-read', 'clipboard-write'],
    baseURL: BASE_URL ?? `http://localhost:${SITE_PORT}`,
    launchOptions: {
      executablePath: findProgram('chromium') ?? '',
      args: [
        '--no-sandbox',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        '--disable-gpu',
        // Text is as wide as in a browser with a window, where letters may stand between pixels.
        '--font-render-hinting=none',
      ],
    },
  },
  ...(BASE_URL === undefined && {
    webServer: {
      command: 'node scripts/serve/serve.ts',
      env: { PORT: '0' },
      // Playwright puts what the group has matched into process.env.SITE_PORT, before it reads this file for the tests.
      wait: { stdout: /localhost:(?<site_port>\d+)/ },
    },
  }),
});
