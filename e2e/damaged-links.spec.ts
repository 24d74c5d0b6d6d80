import { toFragment } from '#engine/diagnosis/share/link.ts';
import { positionOf } from './figures.ts';
import { expect, test } from './fixtures.ts';

// An encoded `#` reaches the 404 page, which forwards it.
test.use({ expectedFaults: /status of 404.*playground\/%23/ });

test('damaged links open, and truncated links say so', async ({ page }) => {
  const state = '3.now-1706648640._end';
  const figure = page.locator('figure#clock');
  for (const link of [`/r4/?clock=${state}#clock?utm_source=x).`, `/embed/clock/?clock%3D${state}%26theme%3Ddark,`]) {
    await page.goto(link);
    await expect(figure).toBeInViewport();
    await expect(async () => expect(await positionOf(figure)).toBe(1)).toPass();
  }
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');

  await page.goto(`/playground/${encodeURIComponent('#3.ECHO+intact._end')},`);
  await expect(page.getByRole('region', { name: 'Transcript' })).toContainText('ECHO intact "intact"');
  await page.goto(`/inspect/#${await toFragment('ZCARD jobs', 5)}?utm_source=x.`);
  await expect(page.getByLabel('your queue')).toHaveValue('ZCARD jobs');

  for (const link of [
    '/r4/?clock=3.now-17',
    '/r4/?clo',
    '/embed/clock/?clock=',
    '/playground/#3.ECHO+in',
    '/inspect/#3',
  ]) {
    await page.goto(link);
    await expect(page.getByRole('alert').filter({ hasText: /cut short|is missing/ }), link).toBeVisible();
  }
});
