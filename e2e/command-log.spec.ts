/** Opening a figure's command log. */
import { press } from '#course/figures/testing/contract.ts';
import { openFigure, snapshotsOf } from './figures.ts';
import { expect, test } from './fixtures.ts';

test.use({ reducedMotion: 'reduce' });

/** Opens the clock's log while the card ends at the bottom of the window. */
async function openLog(page, path = '/r4/') {
  const figure = await openFigure(page, 'clock', path);
  await figure.evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await press('All commands')(figure);
  return { figure, log: figure.getByRole('group', { name: 'Command log' }) };
}

for (const [width, height] of [
  [1366, 650],
  [390, 664],
  [844, 390],
]) {
  test(`at ${width} × ${height}, the log opens in view with the prompt and most of the drawing`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const { figure, log } = await openLog(page);
    await expect(log).toBeInViewport({ ratio: 0.99 });
    await expect(figure.getByText('Drag the clock forward').first()).toBeInViewport({ ratio: 1 });
    await expect(figure.locator('[data-stage]')).toBeInViewport({ ratio: 0.75 });
  });
}

test('a later step does not scroll back to the open log', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const { figure, log } = await openLog(page);
  await expect(log).toBeInViewport({ ratio: 0.99 });
  await page.evaluate(() => scrollBy(0, -100));
  const scrolled = await page.evaluate(() => scrollY);
  await press('Wake worker')(figure);
  await expect(log).toContainText('ZREM');
  expect(await page.evaluate(() => scrollY)).toBe(scrolled);
});

test('a sticky figure moves up to show its log, and the text beside it stays still', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  const figure = await openFigure(page, 'clock', '/r4/');
  await page.evaluate(() => scrollTo(0, 400));
  await press('All commands')(figure);
  await expect(figure.getByRole('group', { name: 'Command log' })).toBeInViewport({ ratio: 0.99 });
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));
  expect(await page.evaluate(() => scrollY)).toBe(400);
});

test('the log is shorter in a short window, except in projector mode and in print', async ({ page }) => {
  async function measureLog(width, height, path) {
    await page.setViewportSize({ width, height });
    const { log } = await openLog(page, path);
    return (await log.boundingBox()).height;
  }
  expect(await measureLog(1366, 900, '/r4/')).toBe(192);
  expect(await measureLog(800, 650, '/embed/clock/?view=projector')).toBe(192);
  expect(await measureLog(1366, 650, '/r4/?clock=1.play')).toBe(128);
  await page.emulateMedia({ media: 'print' });
  const log = page.getByRole('group', { name: 'Command log' });
  expect(await log.evaluate(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight)).toBe(0);
});

test('shows the ZREM that makes the ladder’s ZADD return 1', async ({ page }) => {
  const figure = await openFigure(page, 'ladder', '/r4-03/');
  await press('Prioritise backup')(figure);
  await expect(figure.locator('.command-summary')).toHaveText(
    /^ZREM …prioritized backup →\s1\s+ZADD .* backup →\s1\s*$/,
  );
});

test('on a phone of any width, a command only breaks between its words', async ({ page }) => {
  await openLog(page);
  const takeSnapshot = await snapshotsOf(page, 'clock');
  for (let width = 320; width <= 432; width += 8) {
    await page.setViewportSize({ width, height: 664 });
    expect((await takeSnapshot()).layoutFaults, `${width} px`).toEqual([]);
  }
});

test('on a phone of any width, the ladder shows the score and the job of its ZADD', async ({ page }) => {
  const figure = await openFigure(page, 'ladder', '/r4-03/?ladder=3.move-welcome-2._end');
  await expect(figure.locator('.command-summary')).toContainText(/ZADD \S+ \d+ welcome/);
  const takeSnapshot = await snapshotsOf(page, 'ladder');
  for (const width of [320, 344, 354, 360, 375, 384, 389, 390, 412]) {
    await page.setViewportSize({ width, height: 664 });
    expect((await takeSnapshot()).layoutFaults, `${width} px`).toEqual([]);
  }
});
