import type { Page } from '@playwright/test';
import { expect, test } from './fixtures.ts';

/** The names of the font files that the page has requested, without their hashes. */
const listRequestedFonts = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    performance.getEntriesByType('resource').flatMap(({ name }) => /([\w-]+)\.[\w-]+\.woff2$/.exec(name)?.[1] ?? []),
  );

for (const path of ['/r4/', '/embed/clock/']) {
  test(`${path} uses each font that it preloads, and requests it once`, async ({ page }) => {
    await page.goto(path);
    const loaded = await page.evaluate(
      async () => [...(await document.fonts.ready)].filter(({ status }) => status === 'loaded').length,
    );
    const preloads = await page.locator('link[rel=preload][as=font]').count();
    const requested = await listRequestedFonts(page);
    expect(preloads).toBeGreaterThan(2);
    expect(loaded).toBeGreaterThanOrEqual(preloads);
    expect(requested).toEqual([...new Set(requested)]);
  });
}

test.describe('with an empty cache', () => {
  // A font that an earlier test loaded would be reported as requested.
  test.use({ hasOwnBrowser: true });

  test('loads accented letters only when a reader’s job name has one', async ({ page }) => {
    await page.goto('/playground/');
    const prompt = page.getByRole('textbox', { name: 'Command' });
    await prompt.fill('ZADD jobs 1 resume');
    expect((await listRequestedFonts(page)).join()).not.toContain('accented');
    await prompt.fill('ZADD jobs 1 résumé-Łódź');
    await expect.poll(() => listRequestedFonts(page)).toContain('hack-regular-accented');
  });
});

test('kerns labels', async ({ page }) => {
  await page.goto('/r4/');
  const label = page.getByRole('banner').getByText('Tools', { exact: true }).first();
  const measure = (kerning: string) =>
    label.evaluate(async (element, fontKerning) => {
      Object.assign(element.style, { fontKerning });
      await document.fonts.ready;
      return element.getBoundingClientRect().width;
    }, kerning);
  expect(await measure('auto')).toBeLessThan(await measure('none'));
});

test('serves fonts with their type, to frames without an origin too', async ({ page }) => {
  await page.goto('/embed/clock/');
  const response = await page.request.get((await page.locator('link[as=font]').first().getAttribute('href'))!);
  expect(response.headers()).toMatchObject({ 'content-type': 'font/woff2', 'access-control-allow-origin': '*' });
});

test('fallback fonts match the line height and width of the web fonts', async ({ page }) => {
  await page.goto('/r4/');
  const text = (await page.locator('main p').allInnerTexts()).join(' ').replaceAll(/[^ -~]/g, '');
  const sizes = await page.evaluate(async (words) => {
    const line = document.body.appendChild(document.createElement('span'));
    line.style.cssText = 'position: absolute; white-space: nowrap; line-height: normal';
    line.textContent = words;
    const measured: Record<string, { width: number; height: number }> = {};
    for (const face of document.fonts) {
      try {
        await face.load();
      } catch {
        continue; // not installed here
      }
      const family = face.family.replaceAll(/["']/g, '');
      line.style.font = `${face.style} ${face.weight} 100px '${family}'`;
      // Nimbus Mono PS fits “fi” into one cell, which says nothing about the width of its cells.
      if (family.startsWith('Hack')) line.style.fontVariantLigatures = 'none';
      const { width, height } = line.getBoundingClientRect();
      measured[`${family} ${face.weight} ${face.style}`] = { width, height };
    }
    return measured;
  }, text);
  for (const [name, { width, height }] of Object.entries(sizes)) {
    const [, family = '', look = ''] = /^(Hack|Charter|Inter) fallback[ 2]*( [467]00 \w+)$/.exec(name) ?? [];
    if (family === '') continue;
    const face = sizes[family + look]!;
    expect(Math.abs(height - face.height), name).toBeLessThanOrEqual(1);
    expect(Math.abs(width / face.width - 1), name).toBeLessThan(family === 'Hack' ? 0.001 : 0.03);
  }
});
