/** The layout, links and headers that the pages share. pages.spec.ts visits each page. */
import { globSync, readFileSync } from 'node:fs';
import { expect, test, wake } from './fixtures.ts';
import { followLinks } from './links.ts';
import { PAGES } from './pages.ts';

const LESSON = '/r4-03/fifo-within-a-tier/';

test('the opening figure starts beside the title and is sticky only if it fits', async ({ page }) => {
  await page.goto(LESSON);
  await expect(page.getByRole('navigation', { name: 'Breadcrumb' })).toContainText('R4.03.2');
  const column = page.locator('.hero > .pair-figure');
  for (const [width, min, max] of [
    [1199, 562, 800],
    [1200, 562, 760],
    [1440, 760, 760],
  ] as const) {
    await page.setViewportSize({ width, height: 900 });
    const box = (await column.boundingBox())!;
    expect(Math.round(box.width)).toBeGreaterThanOrEqual(min);
    expect(Math.round(box.width)).toBeLessThanOrEqual(max);
    expect(box.y < 100).toBe(width >= 1200);
  }
  await expect(column).toHaveCSS('position', 'sticky');
  await page.mouse.move(0, 0);
  await page.setViewportSize({ width: 1440, height: 340 });
  await expect(column).toHaveCSS('position', 'static');
});

test('a definition opens next to its term and has a close button', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 640 });
  await page.goto(LESSON);
  const term = page.getByRole('button', { name: 'tier', exact: true });
  const definition = page.locator('#term-tier');
  for (const block of ['start', 'end'] as const) {
    await term.evaluate((button, edge) => button.scrollIntoView({ block: edge, behavior: 'instant' }), block);
    await term.click();
    await expect(definition).toBeInViewport({ ratio: 1 });
    const [upper, lower] = block === 'start' ? [term, definition] : [definition, term];
    const { y, height } = (await upper.boundingBox())!;
    expect((await lower.boundingBox())!.y - y - height).toBeCloseTo(8, 0);
    await definition.getByRole('button', { name: 'Close' }).click();
    await expect(definition).toBeHidden();
  }
});

test('stylesheets are compiled for the oldest supported browsers', () => {
  const files = globSync('dist/_astro/*.css');
  expect(files).not.toEqual([]);
  for (const file of files) {
    const css = readFileSync(file, 'utf8');
    expect(css.match(/light-dark\(|@scope|position-area/g), file).toBeNull();
    expect(css.includes('-webkit-user-select'), file).toBe(css.includes('user-select'));
  }
});

test('no page links the same rules in two stylesheets', () => {
  for (const page of globSync('dist/**/*.html')) {
    const names = [...new Set(readFileSync(page, 'utf8').match(/_astro\/[\w.-]+\.css/g))];
    const sheets = names.map((name) => readFileSync(`dist/${name}`, 'utf8'));
    const openings = sheets.map((sheet) => sheet.slice(0, 200));
    const repeated = openings.filter((opening) => sheets.filter((sheet) => sheet.includes(opening)).length > 1);
    expect(repeated, page).toEqual([]);
  }
});

/** Replaces translatable text nodes with `<font>` elements, as Chrome's translator does. Runs in the page. */
function translatePage(): void {
  for (const element of document.querySelectorAll<HTMLElement>('body :not(script, style, noscript, textarea)')) {
    if (!element.translate) continue;
    for (const node of element.childNodes) {
      if (node instanceof Text && node.data.trim())
        node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }));
    }
  }
}

for (const [path, label, input, expected] of [
  ['/playground/', /^Command$/, 'INCRBY n 4711', '(integer) 4711'],
  ['/inspect/', /your queue/, '6989632102401024', '2024-01-28T14:45:50'],
] as const) {
  test(`${path} still responds after translation`, async ({ page }) => {
    await page.goto(path);
    await wake(page.locator('astro-island > div').first());
    await page.evaluate(translatePage);
    await page.getByRole('textbox', { name: label }).fill(input);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('main')).toContainText(expected);
    await expect(page.locator('astro-island font')).toHaveCount(0);
  });
}

test('translation changes prose but leaves figures and command blocks working', async ({ page }) => {
  await page.goto(LESSON);
  await page.evaluate(translatePage);
  await expect(page.locator('.lead > p > font').first()).toBeVisible();
  await expect(page.locator(':is(.figure, .redis-block) font')).toHaveCount(0);
  const block = page.getByRole('group', { name: 'Redis commands' }).first();
  await wake(block);
  await block.getByRole('button', { name: 'Edit and run' }).click();
  await block.getByRole('textbox').fill('INCRBY n 4711');
  await block.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(block).toContainText('(integer) 4711');

  const card = page.locator('[data-predict]:has([type="radio"])').first();
  await wake(card);
  for (const option of (await card.getByRole('radio').all()).slice(0, 2)) {
    await page.evaluate(translatePage);
    await option.check();
    await card.getByRole('button', { name: 'Check' }).click();
    await expect(card.getByRole('status')).toContainText(/Correct|Not quite/);
  }
});

test('a question that was translated before it hydrated keeps its translation and works', async ({ page }) => {
  await page.goto(LESSON);
  await page.evaluate(translatePage);
  const card = page.locator('[data-predict]:has([type="radio"])').last();
  await wake(card);
  await card.getByRole('radio').first().check();
  await card.getByRole('button', { name: 'Check' }).click();
  await expect(card.getByRole('status')).toContainText(/Correct|Not quite/);
  await expect(card.locator('.predict-prompt font').first()).toBeVisible();
});

test('every link leads to a file or an anchor, and every page is linked to', () => {
  const { broken, linked } = followLinks('dist', new URL('http://localhost/'));
  expect(broken).toEqual([]);
  expect(PAGES.filter((path) => path !== '/404.html' && !linked.has(path))).toEqual([]);
});

test('every page repeats its security policy in a header that also forbids framing', async ({ request }) => {
  for (const path of PAGES) {
    const response = await request.get(path);
    const [, policy] =
      /<meta http-equiv="content-security-policy" content="([^"]+);"/.exec(await response.text()) ?? [];
    expect(response.headers()['content-security-policy'], path).toBe(`${policy}; frame-ancestors 'none'`);
    expect(policy).toContain("default-src 'self'");
  }
});

test('an address without a page gets the 404 page', async ({ request }) => {
  const [missing, page] = await Promise.all([request.get('/r4/no-such-lesson/'), request.get('/404.html')]);
  expect(missing.status()).toBe(404);
  expect(await missing.text()).toBe(await page.text());
});
