/** A page whose HTML arrives in pieces. */
import { readFileSync } from 'node:fs';
import { expect } from './fixtures.ts';
import { test } from './hosted.ts';
import { watchShifts } from './layout-shift.ts';

test.use({ serviceWorkers: 'block' });

test('does not move the header’s buttons when the rest of the header arrives', async ({ page, server }) => {
  const html = readFileSync('dist/glossary/index.html', 'utf8');
  const cut = html.indexOf('<theme-switch');
  const { answer } = server;
  server.answer = (request, response) => {
    if (request.url !== '/glossary/') return answer(request, response);
    response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).write(html.slice(0, cut));
    setTimeout(() => response.end(html.slice(cut)), 1500);
  };
  await page.addInitScript(watchShifts);
  await page.goto('/glossary/');
  await expect(page.getByRole('button', { name: 'Dark theme' })).toBeEnabled();
  expect(await page.evaluate(() => JSON.stringify(window.shifts))).not.toContain('menu-button');
});
