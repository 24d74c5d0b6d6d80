/** What a link may ask of a page, and that the page says where it stopped. No time is measured here: see `npm run bench:answer`. */
import { expect, test, wake } from './fixtures.ts';

test('a link of 400 steps opens, says meanwhile that it is at work, and where it stopped', async ({ page }) => {
  await page.addInitScript(() => {
    const told = new Set<string>();
    Object.assign(window, { told });
    new MutationObserver(() => {
      const line = document.querySelector('.figure-busy')?.textContent;
      if (line) told.add(line);
    }).observe(document, { childList: true, subtree: true });
  });
  await page.goto(`/r4/?clock=1${'.jobs-crowd.jobs-few'.repeat(200)}#clock`);
  const figure = page.locator('figure[id="clock"]');
  await wake(figure);
  await expect(figure.getByRole('alert')).toHaveText(/^Stopped at step \d+ of 400: /);
  const told = await page.evaluate(() => [...(window as unknown as { told: Set<string> }).told]);
  expect(told).toEqual(['Replaying the steps…']);
  await expect(figure.locator('.figure-busy')).toHaveCount(0);

  // From there it goes on as ever.
  await figure.getByRole('button', { name: 'Back' }).click();
  await expect(figure.getByRole('alert')).toHaveCount(0);
  await expect(figure.locator('.figure-busy')).toHaveCount(0);
  await figure.getByRole('button', { name: 'Reset' }).click();
  await expect(figure.getByRole('alert')).toHaveCount(0);
});
