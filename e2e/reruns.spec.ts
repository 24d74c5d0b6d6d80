/** These figures replay a run from its start, so a press after the ending would seem to undo it. */
import { openFigure } from './figures.ts';
import { expect, test } from './fixtures.ts';

const RUNS = [
  { id: 'cut-link', path: '/production/connections/', setup: [], endings: ['Fail over', 'Reconnect'] },
  {
    id: 'cut-link',
    path: '/production/connections/',
    setup: ['Cut the worker’s link'],
    endings: ['Reconnect', 'Fail over'],
  },
  { id: 'count-or-age', path: '/production/monitoring/', setup: [], endings: ['Kill the worker'] },
] as const;

for (const { id, path, setup, endings } of RUNS) {
  test(`after “${endings[0]}”, the reader has to start again to get another ending`, async ({ page }) => {
    const figure = await openFigure(page, id, path);
    const button = (name: string) => figure.getByRole('button', { name, exact: true });
    for (const name of [...setup, endings[0]]) await button(name).click();
    for (const name of endings) await expect(button(name)).toBeDisabled();
    await expect(button('Start again')).toBeVisible({ timeout: 20_000 });
    for (const name of endings) await expect(button(name)).toBeDisabled();
    await button('Start again').click();
    await expect(figure.locator('[data-main]')).toBeEnabled();
  });
}
