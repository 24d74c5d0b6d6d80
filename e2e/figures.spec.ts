/** What must hold for every figure. Behaviour that the card provides is tested once, in figure-card.spec.ts. */
import { press } from '#figures/testing/contract.ts';
import type { Locator } from '@playwright/test';
import { FIGURES, contentOf, openFigure, shareItem, showFigure } from './figures.ts';
import { expect, wake } from './fixtures.ts';
import { findLayoutFaults } from './layout-faults.ts';
import { test } from './one-tab.ts';

const SCREENS = [
  { width: 320, height: 700 },
  { width: 390, height: 844 },
  { width: 1280, height: 720 },
  { width: 1440, height: 900 },
];

for (const { id, page: path, gestures, goals } of FIGURES) {
  test(`${id} on ${path}: each step is announced, linkable, undoable and cleanly laid out`, async ({ page }) => {
    test.slow();
    const figure = await openFigure(page, id, path);
    await expect(figure.locator('[aria-live="polite"]')).toBeEmpty();
    await expect(figure.locator('[data-main]')).toHaveCount(1);

    const states = [await contentOf(figure)];
    for (const gesture of gestures) {
      await takeStep(figure, () => gesture(figure));
      await expect(figure.locator('[aria-live="polite"]')).not.toBeEmpty();
      states.push(await contentOf(figure));
    }
    expect(states[1]).not.toEqual(states[0]);
    await (await shareItem(figure, 'Copy link')).click();
    await expect(figure.getByText('Copied', { exact: true })).toBeVisible();

    // Reduced motion must give the same states.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
    await wake(figure);
    await expect.poll(() => contentOf(figure)).toEqual(states.at(-1));

    for (const [index, screen] of SCREENS.entries()) {
      await page.setViewportSize(screen);
      const geometry = await geometryOf(figure);
      const [name, expected] = index % 2 === 0 ? ['Back', states.toReversed()] : ['Forward', states];
      await figure.getByRole('button', { name, exact: true }).focus();
      for (const [step, state] of expected.entries()) {
        if (step > 0) await takeStep(figure, () => page.keyboard.press('Enter'));
        expect(await geometryOf(figure), `${screen.width} px`).toEqual(geometry);
        expect(await contentOf(figure)).toEqual(state);
        expect(await figure.evaluate(findLayoutFaults), `${screen.width} px`).toEqual([]);
      }
      const isOpening = (await page.locator('figure[data-figure]').first().getAttribute('id')) === id;
      if (!isOpening || path === '/field-notes/') continue;
      if (screen.width === 1440) expect(geometry.actionBottom).toBeLessThanOrEqual(screen.height);
      if (screen.width === 390) expect(geometry.stageTop).toBeLessThanOrEqual(screen.height - 80);
    }

    await press('Reset')(figure);
    await expect.poll(() => contentOf(figure)).toEqual(states[0]);
    for (const [name, solution] of Object.entries(goals).slice(0, 1)) {
      await showFigure(page, id, solution);
      await expect(figure.locator(`[data-goal="${name}"]`)).toHaveAttribute('data-reached');
    }
  });
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('figures show their initial state with disabled controls', async ({ page }) => {
    test.slow();
    for (const [path, figures] of Map.groupBy(FIGURES, (figure) => figure.page)) {
      await page.goto(path);
      for (const summary of await page.locator('.deeper > summary, details:has(#key-order) > summary').all())
        await summary.press('Enter');
      for (const { id } of figures) {
        const figure = page.locator(`figure[id="${id}"]`);
        await expect(figure.locator('li[data-member]').first()).toBeAttached();
        await expect(figure.locator('[data-stage]')).toContainText(/\w/, { useInnerText: true });
        await expect(figure.locator(':is(button, input, select):enabled')).toHaveCount(0);
        await expect(figure.locator('noscript p')).toHaveText(/need JavaScript/);
      }
    }
  });

  test('a phone gets the narrow layout', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('/r4-03/fifo-within-a-tier/');
    const figure = page.locator('#counter-toggle');
    await expect(figure.getByText('Runs', { exact: true })).toBeVisible();
    await expect(figure.getByText('Run order')).toBeHidden();
    await expect(figure.locator('ol[data-key]')).toHaveCount(1);
  });
});

async function takeStep(figure: Locator, action: () => Promise<unknown>) {
  const before = await figure.getAttribute('data-step');
  await action();
  await expect(figure).not.toHaveAttribute('data-step', before);
}

/** Positions on the page that no action may change. */
function geometryOf(figure: Locator) {
  return figure.evaluate(async (element) => {
    const isResizing = () =>
      [...element.querySelectorAll('.drawing-layout')].some(
        (layout) =>
          layout.clientWidth > 0 && (layout.dataset.assumed || Math.abs(layout.clientWidth - layout.dataset.width) > 1),
      );
    do await new Promise(requestAnimationFrame);
    while (isResizing());
    scrollTo({ top: 0, behavior: 'instant' });
    const box = (selector: string) => element.querySelector(selector).getBoundingClientRect();
    return {
      height: element.clientHeight,
      stageTop: Math.round(box('[data-stage]').top),
      actionBottom: Math.round(box('[data-main]').bottom),
      historyTop: Math.round(box('.card-history').top),
    };
  });
}
