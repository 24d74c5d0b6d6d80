/** The order of events in the leaderboard figures. */
import { press } from '#course/figures/testing/contract.ts';
import { openFigure, openPausedFigure } from './figures.ts';
import { expect, test } from './fixtures.ts';

test.describe('with a fake clock', () => {
  test.use({ hasOwnBrowser: true });

  for (const [id, button, result] of [
    ['board', 'Give eve 10 points', 'no write'],
    ['tied-ranks', 'Move dan up', 'dan is 2nd'],
    ['around-me', 'View ann', 'Empty'],
    ['score-update', 'Write next result', '90 erased'],
  ] as const) {
    test(`${id} says “${result}” only after its second move`, async ({ page }) => {
      const figure = await openPausedFigure(page, id, `/embed/${id}/`);
      const stage = figure.locator('[data-stage]');
      await press(button)(figure);
      await page.clock.runFor(900);
      await expect(stage).not.toContainText(result);
      await page.clock.resume();
      await expect(stage).toContainText(result);
    });
  }
});

test('a dragged player keeps their column until they are let go', async ({ page }) => {
  const figure = await openFigure(page, 'tied-ranks', '/embed/tied-ranks/');
  const sliderOf = (name: string) => figure.getByRole('slider', { name: `${name}’s points` });
  const [first, last] = [await sliderOf('ann').boundingBox(), await sliderOf('eve').boundingBox()];
  await sliderOf('eve').hover({ force: true });
  await page.mouse.down();
  await page.mouse.move(last.x, last.y - 40, { steps: 5 });
  await expect(figure.locator('.verdict')).toHaveText('eve is 1st');
  expect((await sliderOf('eve').boundingBox()).x).toBeCloseTo(last.x, 0);
  await page.mouse.up();
  await expect.poll(async () => (await sliderOf('eve').boundingBox()).x).toBeCloseTo(first.x, 0);
});
