import type { Page } from '@playwright/test';
import { expect } from './fixtures.ts';

/** Chromium's layout shift score. Anything smaller is imperceptible. */
const MAX_SHIFT = 0.01;

/** From the Layout Instability API, which TypeScript's DOM types lack. */
interface LayoutShift extends PerformanceEntry {
  readonly value: number;
  readonly hadRecentInput: boolean;
  readonly sources: readonly { readonly node: Node | null }[];
}

/** Records the layout shifts that no input caused. Runs in the page. */
export function watchShifts(): void {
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

/** Checks the total layout shift since the page was opened with {@link watchShifts} as an init script. */
export async function expectNoShift(page: Page): Promise<void> {
  const shifts = await page.evaluate(() => (window as unknown as { shifts: { value: number }[] }).shifts);
  const score = shifts.reduce((sum, { value }) => sum + value, 0);
  expect(score, JSON.stringify(shifts, null, 2)).toBeLessThan(MAX_SHIFT);
}
