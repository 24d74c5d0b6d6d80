/** The bundler can drop code that the unit tests run, so the built worker runs the same programs. */
import { DEFAULT_SETTINGS } from '#engine/runtime/run-spec.ts';
import { printInNode, PROGRAMS, TIME_ZONE } from '#engine/runtime/testing/node-programs.ts';
import { encodeLink } from '#tools/lab/share/link.ts';
import { expect, test } from './fixtures.ts';

for (const [name, source] of Object.entries(PROGRAMS)) {
  test(`the built lab prints what Node prints: ${name}`, async ({ page }) => {
    const link = await encodeLink({ ...DEFAULT_SETTINGS, timeZone: TIME_ZONE, files: [{ name: 'app.js', source }] });
    await page.goto(`/lab/#${link}`);
    await expect(page.getByText('This code came from a link')).toBeVisible();
    await page.getByRole('button', { name: 'Run', exact: true }).click();
    const lab = page.locator('[data-lab-state]');
    await expect(lab).toHaveAttribute('data-lab-state', /done|error/, { timeout: 30_000 });
    const printed = await page.locator('[data-lab-console]').textContent();
    expect(printed.trimEnd().split('\n')).toEqual(printInNode(source));
    await expect(lab).toHaveAttribute('data-lab-state', 'done');
  });
}
