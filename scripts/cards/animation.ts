import type { Browser } from '@playwright/test';
import sharp from 'sharp';

const FRAME_MS = 80;
/** How long the first and last frames are held, in ms. */
const HOLD = { start: 1200, end: 2500 };

/** Records an embedded figure's primary action as a GIF. A fake clock makes the result the same on any machine. */
export async function recordAnimation(browser: Browser, url: string): Promise<Buffer> {
  const page = await browser.newPage({ viewport: { width: 680, height: 800 }, colorScheme: 'light' });
  await page.clock.install({ time: 0 });
  await page.goto(url);
  const figure = page.locator('figure');
  await figure.locator('.drawing-layout:not([data-assumed])').waitFor();
  await page.clock.pauseAt(600_000);

  const frames = [await figure.screenshot()];
  await figure.locator('[data-main]').dispatchEvent('click');
  // The last move starts when playback ends, so keep going for a little longer.
  for (let remaining = 16; remaining > 0;) {
    await page.clock.runFor(FRAME_MS);
    frames.push(await figure.screenshot());
    if ((await figure.locator('[data-playing]').count()) === 0) remaining -= 1;
  }
  await page.close();

  const delay = [HOLD.start, ...frames.slice(2).map(() => FRAME_MS), HOLD.end];
  return sharp(frames, { join: { animated: true } })
    .gif({ delay, dither: 0, interFrameMaxError: 4 })
    .toBuffer();
}
