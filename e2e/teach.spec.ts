/** The one-hour plan, and its figures on a projector. */
import { expectNoAxeViolations } from './axe.ts';
import { expect, test, wake } from './fixtures.ts';

test('the plan fills an hour without gaps', async ({ page }) => {
  await page.goto('/teach/');
  let elapsed = 0;
  for (const row of (await page.getByRole('row').all()).slice(1)) {
    const [start, minutes] = await row.getByRole('cell').allTextContents();
    expect(start).toBe(`0:${String(elapsed).padStart(2, '0')}`);
    elapsed += Number(minutes);
  }
  expect(elapsed).toBe(60);
});

for (const [title, presses, result] of [
  ['Delayed jobs and the clock', ['Wake worker', /^Play/, 'Options'], /4 jobs exactly on time/],
  ['Five minutes, 55 jobs', ['Random arrivals'], /a line of up to 6 jobs/],
  ['Jobs with the same priority', [/counter/i], /arrival|added/i],
  ['A crash during a payment', ['Crash worker A', 'Options', 'Idempotency key'], /ignores worker B’s/],
] as const) {
  test(`“${title}” fills a projector, and hides its answer until the presenter reveals it`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto('/teach/');
    await page.getByRole('link', { name: title }).click();
    const figure = page.getByRole('figure', { name: title });
    await wake(figure);
    const answers = figure.locator('.card-status > p, .command-summary, .verdict').filter({ visible: true });
    await expect(answers).toHaveCount(0);
    for (const name of presses)
      await figure.getByRole('button', { name }).or(figure.getByRole('switch', { name })).click();
    await expect(answers).toHaveCount(0);
    await page.getByRole('checkbox', { name: 'Reveal the answer' }).check();
    await expect(answers.filter({ hasText: result }).first()).toBeVisible();

    for (const [width, height, minZoom] of [
      [1920, 1080, 2],
      [1280, 720, 1.35],
    ] as const) {
      await page.setViewportSize({ width, height });
      await expect
        .poll(() => figure.locator('.drawing-layout').evaluate(({ style }) => Number(style.scale)))
        .toBeGreaterThanOrEqual(minZoom);
      await expect(figure).toBeInViewport({ ratio: 1 });
    }
    await expectNoAxeViolations(page);
  });
}

test('an ordinary embed keeps its size on a large screen', async ({ page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.goto('/embed/clock/');
  await expect(page.getByRole('figure')).toHaveCSS('font-size', '15px');
  await expect(page.getByRole('figure')).toHaveCSS('width', '820px');
});
