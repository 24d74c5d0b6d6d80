/** What must hold for every figure. Behaviour that the card provides is tested once, in figure-card.spec.ts. */
import { press } from '#course/figures/testing/contract.ts';
import { expectNoAxeViolations } from './axe.ts';
import {
  FIGURES,
  contentOf,
  openFigure,
  seekTo,
  shareItem,
  showFigure,
  snapshotsOf,
  type FigureSnapshot,
} from './figures.ts';
import { expect, wake } from './fixtures.ts';
import { test } from './one-tab.ts';
import { sweepTags } from './pages.ts';

const SCREENS = [
  { width: 320, height: 700 },
  { width: 390, height: 844 },
  { width: 1280, height: 720 },
  { width: 1440, height: 900 },
];

/** What a phone shows between its toolbars, in px. */
const PHONE_HEIGHT = 664;
const MAY_BE_TALL = new Set(['script', 'workshop']);
/** Longer processes are sampled. */
const MAX_MOMENTS = 8;

for (const { id, page: path, gestures, goals } of FIGURES) {
  const tag = sweepTags(path);
  test(`${id} on ${path}: steps are announced, linkable, undoable and cleanly laid out`, { tag }, async ({ page }) => {
    test.slow();
    const figure = await openFigure(page, id, path);
    await expect(figure.locator('[aria-live="polite"]')).toBeEmpty();
    await expect(figure.locator('[data-main]')).toHaveCount(1);

    const states = [await contentOf(figure)];
    for (const gesture of gestures) {
      const step = await figure.getAttribute('data-step');
      await gesture(figure);
      await expect(figure).not.toHaveAttribute('data-step', step!);
      await seekTo(figure);
      await expect(figure.locator('[aria-live="polite"]')).not.toBeEmpty();
      await expect(figure.locator('[data-main]')).toBeEnabled();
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

    await expectNoAxeViolations(page, undefined, `figure[id="${id}"]`);

    const takeSnapshot = await snapshotsOf(page, id);
    const isOpening = (await page.locator('figure[data-figure]').first().getAttribute('id')) === id;
    for (const [index, screen] of SCREENS.entries()) {
      await page.setViewportSize(screen);
      const { geometry } = await takeSnapshot();
      const [name, expected] = index % 2 === 0 ? ['Back', states.toReversed()] : ['Forward', states];
      await figure.getByRole('button', { name, exact: true }).focus();
      let snapshot: FigureSnapshot | undefined;
      for (const content of expected) {
        if (snapshot) await page.keyboard.press('Enter');
        snapshot = await takeSnapshot(snapshot);
        expect(snapshot, `${screen.width} px`).toEqual({ step: snapshot.step, geometry, content, layoutFaults: [] });
      }
      if (screen.width === 390 && !MAY_BE_TALL.has(id)) expect(geometry.height).toBeLessThanOrEqual(PHONE_HEIGHT);
      if (!isOpening || path === '/field-notes/') continue;
      if (screen.width === 1440) expect(geometry.actionBottom).toBeLessThanOrEqual(screen.height);
      if (screen.width === 390) expect(geometry.stageTop).toBeLessThanOrEqual(screen.height - 80);
    }

    await press('Reset')(figure);
    await expect.poll(() => contentOf(figure)).toEqual(states[0]);
    await page.setViewportSize(SCREENS[1]);
    // A key pressed while the drawing changes its layout would be lost.
    await takeSnapshot();
    await gestures[0](figure);
    await expect.poll(() => contentOf(figure)).toEqual(states[1]);
    const final = await takeSnapshot();
    const end = await seekTo(figure);
    for (let moment = 0; moment < end; moment += Math.ceil(end / MAX_MOMENTS)) {
      await seekTo(figure, moment);
      const { geometry, content, layoutFaults } = await takeSnapshot();
      expect({ geometry, layoutFaults }, `moment ${moment}`).toEqual({ geometry: final.geometry, layoutFaults: [] });
      if (moment === 0) expect(content, 'the ending is not shown first').not.toEqual(final.content);
    }

    for (const [name, solution] of Object.entries(goals).slice(0, 1)) {
      await showFigure(page, id, solution);
      await expect(figure.locator(`[data-goal="${name}"]`)).toHaveAttribute('data-reached');
    }
  });
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('figures show their initial state with disabled controls', { tag: '@slow' }, async ({ page }) => {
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
