/** Budgets for every page: bytes transferred and layout shift while it loads. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, Request } from '@playwright/test';
import { expect, wake } from './fixtures.ts';
import { test } from './one-tab.ts';
import { EDITOR_PAGES, PAGES, sweepTags } from './pages.ts';

/** Bytes as sent (compressed), JavaScript, CSS, fonts and HTML together, with the first figure live. */
const MAX_BYTES = 250_000;
/** These pages open with a code editor instead of a figure. */
const MAX_LAB_BYTES = 280_000;
/** Chromium's layout shift score. Anything smaller is imperceptible. */
const MAX_SHIFT = 0.01;

const KINDS = ['document', 'stylesheet', 'script', 'font', 'other'] as const;

async function weigh(request: Request): Promise<{ kind: string; size: number }> {
  const kind = KINDS.find((name) => name === request.resourceType()) ?? 'other';
  return { kind, size: (await request.sizes()).responseBodySize };
}

/** From the Layout Instability API, which TypeScript's DOM types lack. */
interface LayoutShift extends PerformanceEntry {
  readonly value: number;
  readonly hadRecentInput: boolean;
  readonly sources: readonly { readonly node: Node | null }[];
}

/** Records the layout shifts that no input caused. Runs in the page. */
function watchShifts(): void {
  const shifts: { value: number; moved: (string | null | undefined)[] }[] = [];
  Object.assign(window, { shifts });
  new PerformanceObserver((list) => {
    for (const { value, hadRecentInput, sources } of list.getEntries() as LayoutShift[]) {
      const moved = sources.map(({ node }) =>
        node instanceof Element ? node.outerHTML.slice(0, 120) : node?.textContent,
      );
      if (!hadRecentInput) shifts.push({ value, moved });
    }
  }).observe({ type: 'layout-shift', buffered: true });
}

const table: Record<string, Record<string, number>> = {};
test.afterAll(() => console.table(table));

for (const path of PAGES) {
  const maxBytes = EDITOR_PAGES.includes(path) ? MAX_LAB_BYTES : MAX_BYTES;
  const tag = sweepTags(path);
  test(`${path} sends at most ${maxBytes / 1000} kB and loads without layout shift`, { tag }, async ({ page }) => {
    // The page loads twice, with delayed responses.
    test.slow();
    const sent: Promise<{ kind: string; size: number }>[] = [];
    const weighIt = (request: Request): unknown => sent.push(weigh(request));
    page.on('requestfinished', weighIt);
    // The delay makes the page paint before its scripts and fonts arrive.
    await page.route(/\.(js|woff2)$/, async (route) => {
      await sleep(200);
      await route.continue();
    });
    const watching = await page.addInitScript(watchShifts);
    await open(page, path, 1440);
    page.off('requestfinished', weighIt);
    const row: Record<string, number> = Object.fromEntries(KINDS.map((kind) => [kind, 0]));
    for (const { kind, size } of await Promise.all(sent)) row[kind]! += size;
    const total = Object.values(row).reduce((sum, size) => sum + size, 0);
    table[path] = { ...row, total };
    expect(total).toBeLessThanOrEqual(maxBytes);
    await expectNoShift(page);

    await open(page, path, 390);
    await expectNoShift(page);
    await watching.dispose();
  });
}

test.describe('with only part of the HTML loaded', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 390, height: 900 } });

  test('the playground reserves space for the keys above the commands', async ({ page }) => {
    const commands = page.getByRole('region', { name: 'Commands', exact: true });
    const html = await (await page.goto('/playground/'))!.text();
    const { y } = (await commands.boundingBox())!;

    const body = html.slice(0, html.indexOf('<section class="playground-keys"'));
    await page.route('**/playground/', (route) => route.fulfill({ contentType: 'text/html', body }));
    await page.reload();
    await expect(page.getByRole('region', { name: 'Keys', exact: true })).toHaveCount(0);
    expect((await commands.boundingBox())!.y).toBe(y);
  });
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

/** Opens a page and waits until its first figure is interactive. */
async function open(page: Page, path: string, width: number): Promise<void> {
  await page.setViewportSize({ width, height: 900 });
  await page.goto(path);
  const hero = page.locator('figure[data-figure]:visible').first();
  if ((await hero.count()) > 0) await wake(hero);
  await page.waitForLoadState('networkidle');
}

/** Hydrates the remaining figures, then checks the total layout shift since {@link open}. */
async function expectNoShift(page: Page): Promise<void> {
  const [, ...remaining] = await page.locator('figure[data-figure]:visible').all();
  for (const figure of remaining) await wake(figure);
  const shifts = await page.evaluate(() => (window as unknown as { shifts: { value: number }[] }).shifts);
  const score = shifts.reduce((sum, { value }) => sum + value, 0);
  expect(score, JSON.stringify(shifts, null, 2)).toBeLessThan(MAX_SHIFT);
}
