/** After one visit the whole course reads offline; a new version is offered, and what is open goes on. */
import { cpSync, globSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { makeOffline } from '#site/offline/integration.ts';
import { IDLE_MS } from '#site/offline/idle-gate.ts';
import { site } from '../scripts/serve/site.ts';
import { expect, wake } from './fixtures.ts';
import { NO_ANSWER, test, untilKept } from './hosted.ts';
import { EDITOR_PAGES, PAGES } from './pages.ts';
import { searchFor } from './reading.ts';

// Chromium logs the status of the 404 page, and of what a page asks for while its server changes.
test.use({ expectedFaults: /status of 404/ });

test('the whole site works offline after one visit', async ({ page, context, server }) => {
  test.slow();
  await page.goto('/');
  await untilKept(page);
  await context.setOffline(true);
  // The lab is cached on first use: see published/lab.spec.ts.
  for (const path of PAGES.filter((other) => !EDITOR_PAGES.includes(other)))
    expect((await page.goto(path, { waitUntil: 'commit' }))!.status(), path).toBe(200);
  for (const title of [
    'Delayed jobs and the clock',
    'Five minutes, 55 jobs',
    'Jobs with the same priority',
    'A crash during a payment',
  ]) {
    await page.goto('/teach/');
    await page.getByRole('link', { name: `Open “${title}” for a projector` }).click();
    await expect(page.getByRole('figure', { name: title }).getByRole('button', { name: 'Share' })).toBeEnabled();
  }
  await context.setOffline(false);

  server.answer = NO_ANSWER;
  await page.goto('/');
  await searchFor(page, 'ZPOPMIN');
  const script = page.locator('figure[id="script"]');
  await wake(script);
  const before = await script.textContent();
  await script.locator('[data-main]').click();
  await expect(script).not.toHaveText(before!);

  // A link to a figure's state, on a page that has moved since, without its slash.
  await page.goto('/r4-02/backoff-is-arithmetic?backoff=1.fail.fail#backoff');
  await page.waitForURL('**/r4-04/exponential-backoff/?backoff=1.fail.fail#backoff');
  const backoff = page.locator('figure[id="backoff"]');
  await wake(backoff);
  await expect(backoff).toHaveAttribute('data-step', '2');

  await page.goto('/playground/#1.ZADD+jobs+5+a');
  await expect(page.locator('ol[data-key="jobs"] li')).toHaveAttribute('data-member', 'a');
  await page.goto('/inspect/');
  await page.getByLabel('your queue').fill('6989632102401024');
  await expect(page.locator('main')).toContainText('2024-01-28T14:45:50');

  await context.setOffline(true);
  const response = await page.goto('/r4/no-such-lesson/');
  expect(response!.status()).toBe(404);
  await expect(page.getByRole('heading', { name: 'Page not found' })).toBeVisible();
});

test('the build fails if the service worker would list a missing file', async () => {
  await expect(makeOffline(test.info().outputPath(), [], ['editor.js'])).rejects.toThrow('not in the build: editor.js');
});

test('the offline copy waits until the reader stops interacting', async ({ page }) => {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(60_000);
  await page.goto('/glossary/');
  for (let press = 0; press < 5; press += 1) {
    await page.keyboard.press('Tab');
    await page.clock.runFor(IDLE_MS - 1);
  }
  expect(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length)).toBe(0);
  await page.clock.resume();
  await untilKept(page);
});

test('an interrupted offline copy resumes without another page load', async ({ page, server }) => {
  test.slow();
  const { answer } = server;
  const requested: string[] = [];
  const countRequests = (path: string): number => requested.filter((other) => other === path).length;
  server.answer = (request, response) => {
    const path = request.url!.split('?')[0]!;
    requested.push(path);
    if (path === '/teach/' && countRequests(path) === 1) response.writeHead(503).end();
    else answer(request, response);
  };
  await page.goto('/glossary/');
  await untilKept(page);
  expect([countRequests('/teach/'), countRequests('/r4/')]).toEqual([2, 1]);
});

test('an update is offered, and works offline once accepted', async ({ page, server }) => {
  test.slow();
  await page.setViewportSize({ width: 800, height: 500 });
  await page.goto('/r4/');
  await untilKept(page);
  const first = page.locator('figure[id="clock"]');
  await wake(first);
  await first.getByRole('slider').first().press('ArrowRight');

  server.answer = await rebuild();
  const offer = page.getByRole('status').filter({ hasText: 'A new version of this page is available.' });
  await expect(offer).toBeHidden();
  // As when a reader comes back to the tab.
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  // All that is new is fetched first.
  await expect(offer).toBeVisible({ timeout: 60_000 });
  await expect(first).toHaveAttribute('data-step', '1');
  const second = page.locator('figure[id="two-readings"]');
  // Its code is of the old version, which the server no longer has.
  await wake(second);
  await expect(page.getByText('As rebuilt')).toHaveCount(0);

  await offer.getByRole('button', { name: 'Reload' }).click();
  await expect(page.getByText('As rebuilt')).toBeVisible();
  await expect(offer).toBeHidden();
  server.answer = NO_ANSWER;
  await page.reload();
  await expect(page.getByText('As rebuilt')).toBeVisible();
  await wake(second);
});

test('the network wins online, and another site clears the cache', async ({ page, server }) => {
  test.slow();
  await page.goto('/r4/');
  await untilKept(page);
  server.answer = await rebuild();
  await page.goto('/r4/');
  await expect(page.getByText('As rebuilt')).toBeVisible();

  server.answer = ({ url }, response) => {
    response.writeHead(url === '/r4/' ? 200 : 404, { 'Content-Type': 'text/html' }).end('<h1>Another project</h1>');
  };
  await page.goto('/r4/');
  await expect(page.getByRole('heading')).toHaveText('Another project');
  const left = (): Promise<number> =>
    page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length + (await caches.keys()).length);
  await expect.poll(left).toBe(0);
});

/** The site as the next build might make it: all code has other names, and every page a new sentence. */
async function rebuild(): Promise<RequestListener> {
  const folder = mkdtempSync(join(tmpdir(), 'rebuilt-'));
  cpSync('dist', folder, { recursive: true, filter: (file) => !/\.(?:br|gz)$|service-worker/.test(file) });
  const code = globSync('_astro/*.js', { cwd: folder }).map((file) => basename(file));
  const names = new RegExp(code.map((name) => RegExp.escape(name)).join('|'), 'g');
  for (const file of globSync('**/*.{html,js}', { cwd: folder })) {
    const text = readFileSync(join(folder, file), 'utf8')
      .replaceAll(names, 'new-$&')
      .replace(/ data-revision="[^"]*"/, '')
      .replace('</h1>', '</h1><p>As rebuilt</p>');
    writeFileSync(join(folder, file), text);
  }
  for (const name of code) renameSync(join(folder, '_astro', name), join(folder, '_astro', `new-${name}`));
  await makeOffline(folder);
  const answer = site(folder);
  rmSync(folder, { recursive: true });
  return answer;
}
