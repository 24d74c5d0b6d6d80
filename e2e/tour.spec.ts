/** The ten-minute tour, and the simple form of the card. */
import { JOBS } from '#course/figures/shared/data/jobs.ts';
import { expect, test, wake } from './fixtures.ts';
import { findLayoutFaults } from './layout-faults.ts';

const STOPS = [
  ['Time passes', 'slider', 'now', '6 jobs are due'],
  ['Every worker is busy', 'switch', 'Third worker', 'cuts the average wait'],
  ['The smallest score goes first', 'button', 'Pop the next job', 'pops reset'],
  ['Jobs with the same priority', 'switch', 'INCR counter', 'they keep their order'],
  ['One job has no priority', 'button', 'Take the next job', 'it takes job-5'],
  ['Workers race for one payment', 'switch', 'Check reply', 'The customer pays once'],
  ['A crash during a payment', 'button', 'Play', 'charges the customer again'],
  ['Can a key stop the second charge?', 'switch', 'Idempotency key', 'ignores worker B’s repeated request'],
] as const;

for (const [width, height] of [
  [1366, 650],
  [390, 664],
  [360, 664],
  [320, 720],
]) {
  test(`at ${width} px, each figure fits the window and makes its point with one control`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('/tour/');
    await expect(page.getByRole('figure')).toHaveCount(STOPS.length);
    for (const [title, role, name, result] of STOPS) {
      const figure = page.getByRole('figure', { name: title });
      await wake(figure);
      await expect(figure.locator(':is(button, input):visible'), 'the control and Reset').toHaveCount(2);
      await figure.getByRole(role, { name }).press(role === 'slider' ? 'End' : 'Enter');
      await expect(figure.locator('.card-status')).toContainText(result);
      await expect(figure.locator('[aria-live=polite]')).toContainText(result);
      await expect(figure.getByLabel('Command and reply')).toHaveText(/: [A-Z]+ .* →/);
      expect.soft(await figure.evaluate(findLayoutFaults), title).toEqual([]);
      expect.soft((await figure.boundingBox())!.height, title).toBeLessThanOrEqual(height);
      await figure.getByRole('button', { name: 'Reset' }).click();
      await expect(figure.locator('.card-status')).not.toContainText(result);
    }
    await page.getByRole('link', { name: 'Start the core path' }).click();
    await expect(page).toHaveURL(/\/basics\//);
  });
}

test('the first clock shows its whole command on a phone, however many jobs are due', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/tour/');
  const figure = page.getByRole('figure', { name: 'Time passes' });
  await wake(figure);
  for (const width of [320, 360, 375, 390]) {
    await page.setViewportSize({ width, height: 664 });
    for (const due of new Set(JOBS.map((job) => Math.ceil(job.due / 1000)))) {
      await figure.getByRole('slider', { name: 'now' }).fill(String(due));
      await expect(figure.getByLabel('Command and reply')).toContainText(String(due));
      expect.soft(await figure.evaluate(findLayoutFaults), `${due} at ${width} px`).toEqual([]);
    }
  }
});

test('a figure is ready while the reader is still at the one before it', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/tour/');
  await wake(page.getByRole('figure', { name: 'One job has no priority' }));
  const next = page.getByRole('switch', { name: 'Check reply' });
  await expect(next).toBeEnabled();
  await expect(next).not.toBeInViewport();
});

test('the race follows the last of several quick presses', async ({ page }) => {
  await page.goto('/tour/');
  const figure = page.getByRole('figure', { name: 'Workers race for one payment' });
  await wake(figure);
  await figure.getByRole('switch').click({ clickCount: 3, delay: 100 });
  await expect(figure.locator('.card-status')).toContainText('The customer pays once', { timeout: 30_000 });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('every drawing and takeaway is shown, on screen and in print', async ({ page }) => {
    await page.goto('/tour/');
    for (const media of ['screen', 'print'] as const) {
      await page.emulateMedia({ media });
      await expect(page.locator('.drawing:visible')).toHaveCount(STOPS.length);
      await expect(page.locator('.takeaway:visible')).toHaveCount(STOPS.length);
    }
  });
});
