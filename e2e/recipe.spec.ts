import { readFileSync } from 'node:fs';
import { expect, test } from './fixtures.ts';

test('“Copy recipe” copies the recipe without its demo, and “Copy whole file” includes the guard', async ({ page }) => {
  const clipboard = () => page.evaluate(() => navigator.clipboard.readText());
  await page.goto('/production/monitoring/#the-full-health-check');
  const example = page.getByRole('group', { name: 'Example: health-check' });
  await example.getByRole('button', { name: 'Copy recipe' }).click();
  await expect
    .poll(clipboard)
    .toBe(readFileSync('examples/starter/src/queue-health.js', 'utf8').replace('export ', ''));
  await example.getByRole('button', { name: 'Copy whole file' }).click();
  await expect.poll(clipboard).toContain('Refusing to wipe');
});
