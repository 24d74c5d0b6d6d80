/**
 * Measures how long a press takes until the next frame is on screen, in every figure of the built site and on a CPU
 * slowed four times: `npm run bench:press [-- PATH …]`. Fails when it takes longer than a hand would wait.
 */
import type { Page } from '@playwright/test';
import { PAGES } from '../e2e/pages.ts';
import { inBrowser } from './in-browser.ts';

const SLOWED = 4;
/** What may not be passed, in ms: by all but one in twenty, and by any. */
const LIMITS = { p95: 100, worst: 250 };
/** Of each figure at most so many buttons, and so many steps of each slider. */
const [PRESSES, STEPS] = [16, 8];
/** In ms: how long a finger rests on a button, and between two presses: what one sets off has come to an end. */
const [REST, PAUSE] = [80, 120];

const named = process.argv.slice(2);
const all: number[] = [];
await inBrowser('/', async (page) => {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWED });
  await page.addInitScript(() => {
    const seen: number[] = [];
    Object.assign(globalThis, { presses: seen });
    new PerformanceObserver((list) => {
      for (const { name, duration } of list.getEntries())
        if (/^(?:pointerdown|pointerup|click|keydown|input)$/.test(name)) seen.push(Math.round(duration));
    }).observe({ type: 'event', durationThreshold: 16, buffered: true } as PerformanceObserverInit);
  });
  const { origin } = new URL(page.url());
  for (const path of PAGES.filter((one) => named.length === 0 || named.includes(one))) {
    await page.goto(origin + path, { waitUntil: 'networkidle' });
    const ids = await page.evaluate(() =>
      [...document.querySelectorAll('figure[data-figure]')].filter((one) => one.checkVisibility()).map(({ id }) => id),
    );
    for (const id of ids) {
      const times = await pressAll(page, id);
      if (times.length > 0) console.log(`${path}#${id}: ${summary(times)}`);
      all.push(...times);
    }
  }
});
console.log(`\nall: ${summary(all)}`);
if (quantile(all, 0.95) > LIMITS.p95 || quantile(all, 1) > LIMITS.worst) {
  console.log(`Too long: p95 may be ${LIMITS.p95} ms, the worst ${LIMITS.worst} ms.`);
  process.exitCode = 1;
}

/**
 * Presses a figure's buttons and moves its sliders by keyboard; what each took in ms, by the browser's own account.
 * Without locators: they leave listeners on the page, whose first event takes longer than the figure's answer.
 */
async function pressAll(page: Page, id: string): Promise<number[]> {
  await page.evaluate((figure) => document.getElementById(figure)!.scrollIntoView({ block: 'center' }), id);
  await page.waitForTimeout(1000);
  await takePresses(page);
  for (let at = 0; at < PRESSES; at += 1) {
    const middle = await middleOf(page, id, at);
    if (!middle) break;
    await page.mouse.click(...middle, { delay: REST });
    await page.waitForTimeout(PAUSE);
  }
  const sliders = await page.evaluate((figure) => document.querySelectorAll(`#${figure} [type=range]`).length, id);
  for (let at = 0; at < sliders; at += 1) {
    await page.evaluate(
      ([figure, nth]) => document.querySelectorAll<HTMLElement>(`#${figure} [type=range]`)[nth]?.focus(),
      [id, at] as const,
    );
    for (let step = 0; step < STEPS; step += 1) {
      await page.keyboard.press('ArrowRight');
      await page.waitForTimeout(PAUSE / 2);
    }
  }
  await page.waitForTimeout(PAUSE);
  return takePresses(page);
}

/** Where a figure's button can be pressed, in view; undefined where there are fewer. */
async function middleOf(page: Page, id: string, at: number): Promise<[number, number] | undefined> {
  return page.evaluate(
    ([figure, nth]) => {
      const button = [...document.querySelectorAll(`#${figure} button:enabled:not([aria-expanded])`)].filter((one) =>
        one.checkVisibility(),
      )[nth];
      if (!button) return undefined;
      button.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      const { x, y, width, height } = button.getBoundingClientRect();
      return [x + width / 2, y + height / 2];
    },
    [id, at] as const,
  );
}

/** What has been seen since the last time. */
function takePresses(page: Page): Promise<number[]> {
  return page.evaluate(() => (globalThis as unknown as { presses: number[] }).presses.splice(0));
}

function quantile(times: readonly number[], part: number): number {
  const sorted = times.toSorted((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * part))] ?? 0;
}

function summary(times: readonly number[]): string {
  const [p50, p95, worst] = [0.5, 0.95, 1].map((part) => quantile(times, part));
  return `${times.length} presses, p50 ${p50}, p95 ${p95}, worst ${worst} ms`;
}
