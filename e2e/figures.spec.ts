/** What must hold for every figure. Behaviour that the card provides is tested once, in figure-card.spec.ts. */
import type { Locator } from '@playwright/test';
import { press, type Gesture } from '#course/figures/testing/contract.ts';
import { expectNoAxeViolations } from './axe.ts';
import {
  FIGURES,
  contentOf,
  openFigure,
  seekTo,
  shareItem,
  showFigure,
  snapshotsOf,
  type FigureContent,
  type FigureSnapshot,
} from './figures.ts';
import { expect, test, wake } from './fixtures.ts';
import { expectNoShift, watchShifts } from './layout-shift.ts';

const SMALL_PHONE = { width: 320, height: 700 };
const NARROW_PHONE = { width: 360, height: 740 };
const PHONE = { width: 390, height: 844 };
const SIDEWAYS_PHONE = { width: 844, height: 390 };
const LAPTOP = { width: 1366, height: 650 };

/** What a phone shows between its toolbars, in px. */
const PHONE_HEIGHT = 664;
const MAY_BE_TALL = new Set(['script', 'workshop']);
/** Longer processes are sampled. */
const MAX_MOMENTS = 8;

/** Makes each of a figure's gestures, and returns what it shows at the start and after each. */
async function perform(figure: Locator, gestures: readonly Gesture[]): Promise<FigureContent[]> {
  const states = [await contentOf(figure)];
  for (const gesture of gestures) {
    const step = await figure.getAttribute('data-step');
    await gesture(figure);
    await expect(figure).not.toHaveAttribute('data-step', step!);
    await seekTo(figure);
    await expect(figure.locator('[aria-live="polite"]')).not.toBeEmpty();
    const wayOn = figure.locator('[data-main]:enabled:not([aria-disabled])');
    await expect(wayOn.or(figure.getByRole('button', { name: 'Start again' })).first()).toBeAttached();
    states.push(await contentOf(figure));
  }
  return states;
}

// Every figure's links and challenges are tested under Node. These stand for a drag, text, a process, BullMQ and Lua.
for (const sample of ['clock', 'counter-toggle', 'claim-race', 'stalled-job', 'script']) {
  const { id, page: path, gestures, goals } = FIGURES.find((figure) => figure.id === sample)!;
  test(`${id}: a copied link gives the same state with reduced motion, and any challenge can be met`, async ({
    page,
  }) => {
    const figure = await openFigure(page, id, path);
    const states = await perform(figure, gestures);
    await (await shareItem(figure, 'Copy link')).click();
    await expect(figure.getByText('Copied', { exact: true })).toBeVisible();

    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
    await wake(figure);
    await expect.poll(() => contentOf(figure)).toEqual(states.at(-1));

    for (const [name, solution] of Object.entries(goals).slice(0, 1)) {
      await showFigure(page, id, solution);
      await expect(figure.locator(`[data-goal="${name}"]`)).toHaveAttribute('data-reached');
    }
  });
}

for (const { id, page: path, gestures } of FIGURES) {
  test(`${id} on ${path}: steps are announced, undoable and cleanly laid out`, async ({ page }) => {
    test.slow();
    // Otherwise the layout could be measured in the middle of an animation.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.setViewportSize(PHONE);
    await page.addInitScript(watchShifts);
    const figure = await openFigure(page, id, path);
    await expectNoShift(page);
    await page.setViewportSize(LAPTOP);
    await wake(figure);
    await expect(figure.locator('[aria-live="polite"]')).toBeEmpty();
    await expect(figure.locator('[data-main]')).toHaveCount(1);

    const states = await perform(figure, gestures);
    expect(states[1]).not.toEqual(states[0]);
    await expectNoAxeViolations(page, undefined, `figure[id="${id}"]`);

    const takeSnapshot = await snapshotsOf(page, id);
    const isOpening =
      !path.startsWith('/field-notes/') &&
      (await page.locator('figure[data-figure]').first().getAttribute('id')) === id;
    for (const [screen, name, expected] of [
      [LAPTOP, 'Back', states.toReversed()],
      [SMALL_PHONE, 'Forward', states],
      [NARROW_PHONE, 'Back', states.toReversed()],
      [PHONE, 'Forward', states],
    ] as const) {
      await page.setViewportSize(screen);
      const { geometry } = await takeSnapshot();
      await figure.getByRole('button', { name, exact: true }).focus();
      let snapshot: FigureSnapshot | undefined;
      for (const content of expected) {
        if (snapshot) await page.keyboard.press('Enter');
        snapshot = await takeSnapshot(snapshot);
        expect(snapshot, `${screen.width} px`).toEqual({ step: snapshot.step, geometry, content, layoutFaults: [] });
      }
      if (screen !== LAPTOP || MAY_BE_TALL.has(id)) continue;
      // Only a card that fits the window stays beside its prose.
      expect(geometry.height).toBeLessThan(screen.height);
      if (isOpening) expect(geometry.bottom).toBeLessThanOrEqual(screen.height);
    }

    await press('Reset')(figure);
    await expect.poll(() => contentOf(figure)).toEqual(states[0]);
    await page.setViewportSize(SIDEWAYS_PHONE);
    expect((await takeSnapshot()).layoutFaults, 'held sideways').toEqual([]);
    await page.setViewportSize(PHONE);
    // This also waits for the new layout. A key pressed while the drawing changes its layout would be lost.
    const { height, stageTop } = (await takeSnapshot()).geometry;
    if (!MAY_BE_TALL.has(id)) expect(height).toBeLessThanOrEqual(PHONE_HEIGHT);
    if (isOpening) expect(stageTop).toBeLessThanOrEqual(PHONE.height - 80);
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
  });
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  // registration.test.ts checks the HTML of every figure.
  test('figures show their initial state with disabled controls', async ({ page }) => {
    await page.goto('/r4-03/zpopmin/');
    for (const summary of await page.locator('.deeper > summary').all()) await summary.press('Enter');
    for (const id of ['zpopmin', 'zpopmin-head', 'script']) {
      const figure = page.locator(`figure[id="${id}"]`);
      await expect(figure.locator('li[data-member]').first()).toBeAttached();
      await expect(figure.locator('[data-stage]')).toContainText(/\w/, { useInnerText: true });
      await expect(figure.locator(':is(button, input, select):enabled')).toHaveCount(0);
      await expect(figure.locator('noscript p')).toHaveText(/need JavaScript/);
    }
  });

  test('a phone gets the narrow layout', async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto('/r4-03/fifo-within-a-tier/');
    const figure = page.locator('#counter-toggle');
    await expect(figure.locator('[data-assumed="narrow"]')).toBeVisible();
    await expect(figure.locator('[data-assumed="wide"]')).toBeHidden();
    await expect(figure.getByRole('switch', { name: 'INCR counter' })).toBeDisabled();
    await expect(figure.locator('ol[data-key]')).toHaveCount(1);
  });
});
