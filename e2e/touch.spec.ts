/** Dragging and scrolling with a finger, which only the browser's own protocol can do. */
import type { Locator, Page } from '@playwright/test';
import { clockLineOf, contentOf, openFigure } from './figures.ts';
import { expect, test } from './fixtures.ts';

test.use({ hasOwnBrowser: true, hasTouch: true, viewport: { width: 390, height: 664 } });

/** Puts a finger down in the middle of a handle, or `offset` px to the right of it. */
async function touch(page: Page, slider: Locator, offset = 0) {
  await slider.evaluate((element) => element.scrollIntoView({ block: 'center', behavior: 'instant' }));
  const { x, y, width, height } = await slider.boundingBox();
  const session = await page.context().newCDPSession(page);
  const send = (type, touchPoints = []) => session.send('Input.dispatchTouchEvent', { type, touchPoints });
  const at = (dx, dy, id = 0) => ({ x: x + width / 2 + offset + dx, y: y + height / 2 + dy, id });
  await send('touchStart', [at(0, 0)]);
  async function move(dx, dy) {
    for (const share of [0.05, 0.1, 0.25, 0.5, 0.75, 1]) await send('touchMove', [at(dx * share, dy * share)]);
  }
  return { send, at, move, scrolled: await page.evaluate(() => scrollY) };
}

async function openSlider(page: Page, id: string, path: string, name: string) {
  const figure = await openFigure(page, id, path);
  return { figure, slider: figure.getByRole('slider', { name, exact: true }) };
}

for (const [id, path, name, dx, dy] of [
  ['clock', '/r4/', 'now', 80, 0],
  ['clock', '/r4/', 'Due time of backup', -60, 0],
  ['ladder', '/r4-03/', 'Priority of backup', 0, 100],
] as const) {
  test(`a finger drags “${name}” without scrolling the page`, async ({ page }) => {
    const { slider } = await openSlider(page, id, path, name);
    const { send, at, move, scrolled } = await touch(page, slider);
    await move(dx, dy);
    const distance = async () => {
      const { x, y, width, height } = await slider.boundingBox();
      return Math.hypot(x + width / 2 - at(dx, dy).x, y + height / 2 - at(dx, dy).y);
    };
    await expect.poll(distance).toBeLessThan(25);
    await send('touchEnd');
    expect(await page.evaluate(() => scrollY)).toBe(scrolled);
  });
}

for (const [id, path, name] of [
  ['smallest-first', '/', 'Score of newsletter'],
  ['smallest-first', '/', 'Score of password'],
  ['clock', '/r4/', 'now'],
  ['promotion-sweep', '/r4-01/zrangebyscore-promotion/', 'Batch size'],
] as const) {
  test(`a scroll that starts on “${name}” changes nothing`, async ({ page }) => {
    const { figure, slider } = await openSlider(page, id, path, name);
    const before = await contentOf(figure);
    const { send, move, scrolled } = await touch(page, slider);
    await move(25, -100);
    await send('touchEnd');
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(scrolled + 50);
    expect(await contentOf(figure)).toEqual(before);
    await expect(figure.getByRole('button', { name: 'Reset' })).toBeDisabled();
  });
}

test('a dragged clock snaps to a due time that is near, but the arrow keys pass it', async ({ page }) => {
  const { slider } = await openSlider(page, 'clock', '/r4/', 'now');
  const { send, move } = await touch(page, slider);
  // `welcome` is 74 px away.
  await move(-69, 0);
  await send('touchEnd');
  await expect(slider).toHaveAttribute('aria-valuetext', '21:01:00');
  await slider.press('ArrowRight');
  await expect(slider).toHaveAttribute('aria-valuetext', '21:01:05');
});

test('a dragged job’s score disappears when the finger lifts, and a tap brings it back', async ({ page }) => {
  const { figure, slider } = await openSlider(page, 'clock', '/r4-01/', 'Due time of backup');
  const callout = figure.locator('.score-callout');
  const { send, move } = await touch(page, slider);
  await move(-235, 0);
  await expect(callout).toContainText('backup');
  await send('touchEnd');
  await expect(figure.locator('.card-status')).toContainText('ahead of welcome');
  await expect(callout).toHaveCount(0);
  await slider.locator('..').tap();
  await expect(callout).toContainText(`score ${await slider.inputValue()}`);
});

test('a finger drags the clock by its line, but a tap or a scroll there changes nothing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const { figure, slider } = await openSlider(page, 'clock', '/tour/', 'now');
  const line = clockLineOf(figure);
  const drag = await touch(page, line);
  await drag.move(-69, 0);
  await drag.send('touchEnd');
  await expect(slider).toHaveAttribute('aria-valuetext', '21:01:00');
  expect(await page.evaluate(() => scrollY)).toBe(drag.scrolled);

  // This tap starts at the edge of the strip, and slips until it is directly below one of the clock's arrows.
  await slider.blur();
  const tap = await touch(page, line, 11);
  await tap.move(7, 0);
  await tap.send('touchEnd');
  await expect(slider).toBeFocused();
  await expect(slider).toHaveAttribute('aria-valuetext', '21:01:00');

  const scroll = await touch(page, line);
  await scroll.move(25, -100);
  await scroll.send('touchEnd');
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(scroll.scrolled + 50);
  await expect(slider).toHaveAttribute('aria-valuetext', '21:01:00');
});

test('a finger taps the clock’s axis or drags from it, but a scroll there changes nothing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const { figure, slider } = await openSlider(page, 'clock', '/r4/', 'now');
  const labelOf = (time: string) => figure.locator('.tick-label').getByText(time);
  await (await touch(page, labelOf('21:08'), 8)).send('touchEnd');
  await expect(slider).toHaveAttribute('aria-valuetext', '21:08:00');

  const drag = await touch(page, labelOf('21:02'));
  // The labels are about 66 px apart.
  await drag.move(66, 0);
  await drag.send('touchEnd');
  await expect(slider).toHaveAttribute('aria-valuetext', '21:04:00');
  expect(await page.evaluate(() => scrollY)).toBe(drag.scrolled);

  const scroll = await touch(page, labelOf('21:08'));
  await scroll.move(25, -100);
  await scroll.send('touchEnd');
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(scroll.scrolled + 50);
  await expect(slider).toHaveAttribute('aria-valuetext', '21:04:00');
});

test.describe('with a mobile browser’s touch adjustment', () => {
  test.use({ isMobile: true });

  test('a tap just below the clock’s axis changes nothing', async ({ page }) => {
    const { figure, slider } = await openSlider(page, 'clock', '/r4/', 'now');
    const { x, y, width, height } = await figure.locator('.ruler').boundingBox();
    await page.touchscreen.tap(x + width - 10, y + height + 4);
    await expect(figure).toHaveAttribute('data-step', '0');
    await page.touchscreen.tap(x + width - 10, y + height - 4);
    await expect(slider).toHaveAttribute('aria-valuetext', '21:10:00');
  });
});

test('a small vertical handle takes the first drag only while a prompt asks for it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const { figure, slider } = await openSlider(
    page,
    'count-or-age',
    '/production/monitoring/',
    'Threshold of the count alert',
  );
  async function dragBy(handle, dy) {
    const { send, move } = await touch(page, handle);
    await move(0, dy);
    await send('touchEnd');
  }
  await expect(slider.locator('..')).toHaveCSS('touch-action', 'pan-y');
  await figure.getByRole('button', { name: 'Kill the worker' }).tap();
  await dragBy(slider, 60);
  await expect(figure.locator('[data-goal="count-catches"]')).toHaveAttribute('data-reached');
  await dragBy(slider, -140);
  await dragBy(figure.getByRole('slider', { name: 'Threshold of the age alert' }), 22);
  await expect(figure.locator('[data-goal="fast-and-quiet"]')).toHaveAttribute('data-reached');
});

test('a tap lets a finger drag a vertical handle upwards', async ({ page }) => {
  const { slider } = await openSlider(page, 'smallest-first', '/', 'Score of newsletter');
  await (await touch(page, slider)).send('touchEnd');
  await expect(slider).toBeFocused();
  const { send, move, scrolled } = await touch(page, slider);
  await move(0, -200);
  await send('touchEnd');
  await expect(slider).toHaveValue('10');
  expect(await page.evaluate(() => scrollY)).toBe(scrolled);
});

test('only the finger that grabbed a handle moves it, and a cancelled drag is undone', async ({ page }) => {
  const { figure, slider } = await openSlider(page, 'smallest-first', '/', 'Score of password');
  const { send, at, move } = await touch(page, slider);
  await move(0, 40);
  await expect(slider).not.toHaveValue('9');
  const value = await slider.inputValue();
  await send('touchStart', [at(0, 40), at(-150, 60, 1)]);
  await send('touchMove', [at(0, 40), at(-150, 160, 1)]);
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await expect(slider).toHaveValue(value);

  await send('touchCancel');
  await expect(slider).toHaveValue('9');
  await expect(figure.getByRole('button', { name: 'Reset' })).toBeDisabled();
});

test('a finger taps or drags the player’s slider, but scrolls the page past it', async ({ page }) => {
  const { slider } = await openSlider(page, 'clock', '/r4/?clock=1.play._pause-0', 'Moment');
  const scroll = await touch(page, slider);
  await scroll.move(10, -100);
  // A tap while the page is still coasting only stops it, and makes Chromium log an error.
  const coasting = await page.evaluateHandle(() => ({
    end: new Promise((resolve) => addEventListener('scrollend', () => resolve(true), { once: true })),
  }));
  await scroll.send('touchEnd');
  await coasting.evaluate(({ end }) => end);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(scroll.scrolled + 50);
  await expect(slider).toHaveValue('0');

  await slider.tap();
  await expect(slider).not.toHaveValue('0');
  const drag = await touch(page, slider);
  await drag.move(100, 0);
  await expect(slider).toHaveValue(await slider.getAttribute('max'));
  await drag.send('touchEnd');
});

/** Reads the hint that a drawing is showing, with its edges in the window. No locator can find a pseudo-element. */
function hintOf(figure: Locator) {
  return figure.locator('.drawing').evaluate((drawing) => {
    const style = getComputedStyle(drawing, '::after');
    if (style.content === 'none' || style.opacity === '0') return undefined;
    const copy = drawing.appendChild(document.createElement('div'));
    for (const name of style) copy.style.setProperty(name, style.getPropertyValue(name));
    const { top, right, bottom, left } = copy.getBoundingClientRect();
    copy.remove();
    return { text: style.content, top, right, bottom, left };
  });
}

test.describe('the hint on a vertical handle', () => {
  test.beforeEach(async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const session = await page.context().newCDPSession(page);
    // Freeze animations, so that the hint can't time out.
    await session.send('Animation.enable');
    await session.send('Animation.setPlaybackRate', { playbackRate: 0 });
  });

  test('appears after a tap on the home page’s first screen, without covering the handle', async ({ page }) => {
    const figure = await openFigure(page, 'smallest-first', '/');
    await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }));
    // A hint below `invoice` would be off screen.
    for (const name of ['Score of password', 'Score of invoice']) {
      const { x, y, width, height } = await figure.getByRole('slider', { name }).boundingBox();
      await page.touchscreen.tap(x + width / 2, y + height / 2);
      await expect(figure.getByRole('slider', { name })).toBeFocused();
      const hint = await hintOf(figure);
      expect(hint?.text).toContain('Drag it up or down');
      expect(hint.bottom).toBeLessThanOrEqual(664);
      expect(hint.right).toBeLessThanOrEqual(390);
      expect(Math.max(hint.top - y - height, y - hint.bottom)).toBeCloseTo(6, 0);
    }
    await expect(figure).toHaveAttribute('data-step', '0');
    await (await touch(page, figure.getByRole('slider', { name: 'Score of password' }))).move(0, 40);
    await expect.poll(() => hintOf(figure)).toBeUndefined();
  });

  test.describe('with a mouse', () => {
    test.use({ hasTouch: false, viewport: { width: 1366, height: 650 } });

    test('appears after a click, and disappears when a drag starts or a key is pressed', async ({ page }) => {
      const { figure, slider } = await openSlider(page, 'smallest-first', '/', 'Score of password');
      for (const dismiss of [() => page.keyboard.press('Escape'), () => page.mouse.down()]) {
        await slider.locator('..').click();
        expect((await hintOf(figure))?.text).toContain('Drag it up or down');
        await expect(slider).toHaveValue('9');
        await dismiss();
        expect(await hintOf(figure)).toBeUndefined();
      }
    });

    test('appears after a click on an arrow only if the value is at its limit', async ({ page }) => {
      const { figure, slider } = await openSlider(
        page,
        'count-or-age',
        '/production/monitoring/',
        'Threshold of the count alert',
      );
      const pressUpArrow = () => slider.locator('..').click({ position: { x: 12, y: 15 } });
      await pressUpArrow();
      await expect(figure).toHaveAttribute('data-step', '1');
      expect(await hintOf(figure)).toBeUndefined();
      await slider.press('End');
      await pressUpArrow();
      expect((await hintOf(figure))?.text).toContain('Drag it up or down');
    });
  });
});
