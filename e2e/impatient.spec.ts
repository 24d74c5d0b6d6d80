/** Plays the core figures as an impatient reader would. Set `SEED` to try other sequences. */
import { seededRandom } from '#engine/redis/index.ts';
import type { Locator } from '@playwright/test';
import { SEED } from '#tests/helpers/seed.ts';
import { contentOf, FIGURES, openFigure, seekTo, shareItem } from './figures.ts';
import { expect, test, wake } from './fixtures.ts';

const INTERRUPTED = [
  'smallest-first',
  'clock',
  'promotion-sweep',
  'claim-race',
  'ladder',
  'counter-toggle',
  'zpopmin',
  'crash-point',
  'wake-up',
  'busy-workers',
];
const GESTURES = ['press', 'press', 'press', 'drag', 'drag', 'pause', 'scrub', 'back'] as const;
const GESTURES_EACH = 12;

// With the clock stopped between gestures, a seed interrupts the same moments on every machine.
test.use({ hasOwnBrowser: true, viewport: { width: 1366, height: 650 } });

/** The figure's step, and how many commands it has shown: in all, and before that step. */
function readHistory(figure: Locator) {
  return figure.evaluate(async (element: HTMLElement) => {
    const counts = [];
    for (let toggles = 0; toggles < 2; toggles++) {
      const log = element.querySelector('.command-log');
      counts.push(log.querySelectorAll('.wire-exchange').length + Number(/^… (\d+)/.exec(log.textContent)?.[1] ?? 0));
      element.querySelector<HTMLElement>('[aria-label="All commands"]').click();
      await Promise.resolve();
    }
    return { step: Number(element.dataset.step), all: counts[1], earlier: counts[1] - counts[0] };
  });
}

const readPicture = async (figure: Locator) => ({
  ...(await contentOf(figure)),
  sentence: await figure.locator('.card-status > p').first().textContent(),
  step: await figure.getAttribute('data-step'),
});

test('every action starts from what was shown, and a figure at rest matches its link', async ({ page }) => {
  test.slow();
  const random = seededRandom(SEED);
  const pick = <T>(items: readonly T[]): T | undefined => items[Math.floor(random() * items.length)];
  await page.clock.install();
  let interruptions = 0;

  for (const id of INTERRUPTED) {
    await test.step(id, async () => {
      const figure = await openFigure(page, id, FIGURES.find((each) => each.id === id).page);
      const clickIfAvailable = (name) =>
        figure.getByRole('button', { name, exact: true }).evaluateAll(([button]: HTMLElement[]) => button?.click());
      await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 5000);
      let lastPressed: string | undefined;

      async function press(): Promise<string> {
        const button = pick(await figure.locator(':is(.card-actions, [data-stage]) button:not([aria-disabled])').all());
        return button.evaluate((element: HTMLElement) => {
          const name = element.ariaLabel ?? (element.role || element.textContent);
          element.click();
          return name;
        });
      }
      async function drag(): Promise<undefined> {
        const box = await pick(await figure.locator('.drag-input:visible').all())?.boundingBox();
        if (!box) return;
        const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
        await page.mouse.move(x, y);
        await page.mouse.down();
        await page.mouse.move(x + 300 * (random() - 0.5), y + 160 * (random() - 0.5), { steps: 2 });
        await page.mouse.up();
      }

      for (let count = 0; count < GESTURES_EACH; count++) {
        const gesture = count === 0 ? 'press' : pick(GESTURES);
        if (gesture === 'pause') await clickIfAvailable('Pause');
        else if (gesture === 'scrub') await seekTo(figure, Math.floor(random() * 6));
        else if (gesture === 'back') {
          await clickIfAvailable('Back');
          lastPressed = 'unknown';
        } else {
          const isMidway = (await figure.getByRole('button', { name: /^(?:Pause|Resume)$/ }).count()) > 0;
          const before = await readHistory(figure);
          const label = await (gesture === 'press' ? press() : drag());
          const after = await readHistory(figure);
          // Pressing a button again completes its round first, and a second drag of one handle replaces the first.
          const mayRepeat = label !== undefined && [label, 'unknown'].includes(lastPressed);
          if (after.step > before.step) {
            if (!mayRepeat) expect(after.earlier, `${label ?? 'a drag'} at step ${before.step}`).toBe(before.all);
            interruptions += Number(isMidway && !mayRepeat);
            lastPressed = label;
          }
        }
        await page.clock.runFor(Math.floor(random() * 900));
      }

      await clickIfAvailable('Pause');
      await page.clock.resume();
      const picture = await readPicture(figure);
      await (await shareItem(figure, 'Copy link')).click();
      await expect(figure.getByText('Copied', { exact: true })).toBeVisible();
      const link = await page.evaluate(() => navigator.clipboard.readText());
      await page.goto('about:blank');
      await page.goto(link);
      await wake(figure);
      await expect.poll(() => readPicture(figure), link).toEqual(picture);
    });
  }
  expect(interruptions).toBeGreaterThan(3);
});
