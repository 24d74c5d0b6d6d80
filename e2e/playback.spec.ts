/** The player, tested through one figure. figures.spec.ts checks the moments of all of them. */
import type { Locator, Page } from '@playwright/test';
import { option, press } from '#course/figures/testing/contract.ts';
import { expectNoAxeViolations } from './axe.ts';
import { FIGURES, membersOf, openFigure, openPausedFigure, seekTo, shareItem } from './figures.ts';
import { expect, test, wake } from './fixtures.ts';

const LESSON = '/r4-01/zrangebyscore-promotion/';
const SLEEP = '/r4-01/sleep-until-the-head/';
const button = (figure: Locator, name: string | RegExp) => figure.getByRole('button', { name, exact: true });
const moment = (figure: Locator) => figure.getByRole('slider', { name: 'Moment' });
const sentence = (figure: Locator) => figure.locator('.card-status > p').first();
const readClock = (figure: Locator) => figure.locator('.clock-readout b').textContent();
const announced = (figure: Locator) => figure.locator('[aria-live="polite"]');

test('a race plays from its start, and reveals its outcome only at the end', { tag: '@quick' }, async ({ page }) => {
  const figure = await openFigure(page, 'claim-race', LESSON);
  await expect(moment(figure)).toBeHidden();
  await button(figure, 'Race').press('Enter');
  await expect(button(figure, 'Race')).toBeFocused();
  await button(figure, 'Pause').press('Enter');
  const end = await moment(figure).getAttribute('max');
  await moment(figure).press('Home');
  await expect(figure.locator('ol[data-key="delayed_queue"] > [data-member="pay"]')).toHaveCount(1);
  await button(figure, 'All commands').click();
  await expect(figure.locator('[data-wire]')).not.toContainText('ZREM');
  await expect(figure.locator('[data-reached]')).toHaveCount(0);
  await expect(announced(figure)).toHaveText((await sentence(figure).textContent())!);
  await expectNoAxeViolations(page);

  await button(figure, 'Resume').click();
  await expect(moment(figure)).toHaveValue(end, { timeout: 30_000 });
  await expect(figure.locator('ol[data-key="delayed_queue"] > [data-member]')).toHaveCount(0);
  await expect(announced(figure)).toContainText((await sentence(figure).textContent())!);
  await expect(figure).toHaveAttribute('data-step', '1');
});

test('Replay’s icon differs from those of Play and Reset', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/?clock=1.play');
  const icons = ['Replay', 'Play', 'Reset'].map((name) => button(figure, name).locator('path').getAttribute('d'));
  expect(new Set(await Promise.all(icons)).size).toBe(3);
});

test('Back interrupts playback, and Forward and links show the final frame', async ({ page }) => {
  const figure = await openFigure(page, 'claim-race', LESSON);
  await figure.locator('[data-main]').click();
  await expect(button(figure, 'Pause')).toBeVisible();
  await button(figure, 'Back').click();
  await expect(button(figure, 'Pause')).toBeHidden();
  await button(figure, 'Forward').click();
  await expect(moment(figure)).toHaveValue(await moment(figure).getAttribute('max'));

  await page.goto(`${LESSON}?claim-race=1.finish#claim-race`);
  await wake(figure);
  await expect(figure).toHaveAttribute('data-step', '1');
  await expect(moment(figure)).toHaveValue(await moment(figure).getAttribute('max'));
});

test('with reduced motion, a process shows its outcome and can be stepped through', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'claim-race', LESSON);
  await figure.locator('[data-main]').click();
  const end = Number(await moment(figure).getAttribute('max'));
  await expect(moment(figure)).toHaveValue(String(end));
  await moment(figure).press('ArrowLeft');
  await expect(moment(figure)).toHaveValue(String(end - 1));
  await expect(announced(figure)).toHaveText((await sentence(figure).textContent())!);
});

test('three quick presses of Sweep make three sweeps, and nothing else can interrupt one', async ({ page }) => {
  const figure = await openFigure(page, 'promotion-sweep', LESSON);
  await button(figure, 'Sweep').click();
  await button(figure, 'Pause').click();
  await expect(figure.getByRole('slider', { name: 'Batch size' })).toBeDisabled();
  await expect(figure.getByRole('switch', { name: '2500 jobs' })).toBeDisabled();
  await expect(figure.locator('.card-status')).toContainText('Changes must wait until the script ends.');
  await expectNoAxeViolations(page);
  await button(figure, 'Sweep').dblclick();
  await expect(sentence(figure)).toContainText('Sweep 3 found nothing');
  await button(figure, 'Start again').click();
  await expect(figure.locator('ol[data-key$="delayed"] > li')).toHaveCount(7);
  await expect(button(figure, 'Sweep')).toBeFocused();
});

test('with “now × 4096”, Start again only appears after the empty sweep that ticks the challenge', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'promotion-sweep', LESSON);
  for (const gesture of [option(press('now × 4096')), press('Sweep'), press('Sweep')]) await gesture(figure);
  await expect(sentence(figure)).toContainText('Sweep 2 moved 1 job');
  await expect(button(figure, 'Start again')).toHaveCount(0);
  await button(figure, 'Sweep').click();
  await expect(figure.locator('[data-goal="missed"]')).toHaveAttribute('data-reached');
  await expect(button(figure, 'Start again')).toBeVisible();
});

test('a reader can pause the clock, move a job, and go on or go back', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  const waiting = async () => (await membersOf(figure, 'delayed_queue')).map(({ member }) => member);
  await button(figure, 'Play').press('Enter');
  await expect(button(figure, 'Pause')).toBeFocused();
  await seekTo(figure, 1);
  await figure.getByRole('slider', { name: 'Due time of backup' }).fill('1706648610');
  expect(await waiting()).toEqual(['backup', 'digest', 'report', 'survey']);
  await button(figure, 'Play').click();
  await seekTo(figure);
  await expect(sentence(figure)).toContainText('4 jobs exactly on time');

  await button(figure, 'Back').dblclick();
  await expect(button(figure, 'Resume')).toBeVisible();
  expect(await waiting()).toEqual(['digest', 'report', 'survey', 'backup']);
});

test('the clock shows its player for Play, but not for a claim', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  await button(figure, 'Play').click();
  await expect(moment(figure)).toBeVisible();
  await button(figure, 'Wake worker').click();
  await expect(moment(figure)).toBeHidden();
  await expect(announced(figure)).toContainText('The worker');
  await expect(moment(figure)).toBeHidden();
});

/** Plays “Add audit” until the clock is between two seconds. */
async function playBetweenSeconds(page: Page) {
  const figure = await openPausedFigure(page, 'wake-up', SLEEP);
  await button(figure, 'Add audit').click();
  await expect(async () => {
    await page.clock.runFor(50);
    expect(await readClock(figure)).toMatch(/^4\.[3-8] s/);
  }).toPass({ intervals: [0], timeout: 40_000 });
  return figure;
}

test.describe('on a stopped clock', () => {
  test.use({ hasOwnBrowser: true });

  test('Pause leaves the clock where it is, and quick presses of Resume and Pause move it on', async ({ page }) => {
    const figure = await playBetweenSeconds(page);
    await expect(async () => {
      const time = await readClock(figure);
      await button(figure, 'Pause').click();
      expect.soft(await readClock(figure)).toBe(time);
      await button(figure, 'Resume').click();
      expect.soft(await readClock(figure)).toBe(time);
      await page.clock.runFor(60);
      expect(Number.parseFloat(time)).toBeGreaterThan(5);
    }).toPass({ intervals: [0], timeout: 20_000 });
  });

  test('with reduced motion, a paused link keeps its time through Resume and Pause', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const figure = await openPausedFigure(page, 'wake-up', `${SLEEP}?wake-up=3.add._pause-1-4_2e3._end`);
    for (const name of ['Resume', 'Pause', 'Resume', 'Pause']) {
      await button(figure, name).click();
      await page.clock.runFor(60);
      expect(await readClock(figure)).toBe('4.3 s');
    }
  });

  test('a link to a pause between two seconds shows the sender’s time', async ({ page }) => {
    const figure = await playBetweenSeconds(page);
    const time = await readClock(figure);
    await button(figure, 'Pause').click();
    await page.clock.resume();
    await (await shareItem(figure, 'Copy link')).click();
    await expect(figure.getByText('Copied', { exact: true })).toBeVisible();
    const link = await page.evaluate(() => navigator.clipboard.readText());

    await page.goto('about:blank');
    await openFigure(page, 'wake-up', link);
    await expect(button(figure, 'Resume')).toBeVisible();
    expect(await readClock(figure)).toBe(time);
  });
});

test('a pause between two moments moves only the playhead, and shows no later event', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  async function readDrawing(pause: string) {
    const { page: path } = FIGURES.find(({ id }) => id === 'cut-link');
    const figure = await openFigure(page, 'cut-link', `${path}?cut-link=3.end-failover._pause-${pause}._end`);
    await expect(sentence(figure)).toHaveText('The primary crashes.');
    return figure.locator('[data-stage]').textContent();
  }
  expect(await readDrawing('3-6500_2e5')).toBe(await readDrawing('3'));
});

test('a link that is paused between two moments shows the faces of the playhead’s time', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4-01/?clock=3._new.play._pause-5-1706648648_2e5._end');
  const job = figure.locator('[data-job="digest"]');
  await expect(job).toContainText('8 s late');
  await expect(job.locator('svg')).toHaveAttribute('data-state', 'late');
});

test('a link that is paused during a claim resumes, and its button keeps the focus', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/?clock=1.claim._pause-1');
  await button(figure, 'Resume').press('Enter');
  await expect(sentence(figure)).toContainText('The worker claimed welcome and invoice.');
  await expect(button(figure, 'Replay')).toBeFocused();
});

test('Add urgent joins a busy day where it has got to', async ({ page }) => {
  const figure = await openFigure(page, 'zpopmin', '/r4-03/zpopmin/?zpopmin=1.busy._pause-0');
  await button(figure, 'Add urgent').click();
  await expect(sentence(figure)).toContainText('job-7 joins');
  await expect(figure.locator('[data-claimed]')).toHaveCount(0);
});

test('stepping one worker in a paused race leaves the other its copy', async ({ page }) => {
  const figure = await openFigure(page, 'claim-race', `${LESSON}?claim-race=1.finish._pause-1`);
  await button(figure, 'Step worker B').click();
  await expect(figure.locator('[data-job="pay"]', { hasText: 'copy' })).toHaveCount(2);
});

test('playback waits while the drawing is off screen', async ({ page }) => {
  const figure = await openFigure(page, 'claim-race', LESSON);
  await figure.locator('[data-main]').evaluate((main) => {
    main.click();
    scrollTo({ top: document.body.scrollHeight, behavior: 'instant' });
  });
  await page.waitForTimeout(3500);
  await expect(moment(figure)).toHaveValue('0');
  await figure.scrollIntoViewIfNeeded();
  await expect(moment(figure)).not.toHaveValue('0');
});

test('playback continues while only the buttons are on screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const figure = await openFigure(page, 'claim-race', LESSON);
  await figure.locator('[data-main]').evaluate((main) => {
    scrollBy({ top: main.getBoundingClientRect().top, behavior: 'instant' });
    main.click();
  });
  await expect(figure.locator('[data-stage]')).not.toBeInViewport();
  await expect(moment(figure)).not.toHaveValue('0');
});

test('playback continues while only Options is on screen', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const figure = await openFigure(page, 'counter-toggle', '/r4-03/fifo-within-a-tier/');
  await button(figure, 'Options').click();
  const name = figure.getByRole('textbox', { name: 'Job name' });
  await name.fill('abc');
  await name.evaluate((field) => scrollBy({ top: field.getBoundingClientRect().top, behavior: 'instant' }));
  await page.keyboard.press('Enter');
  await expect(figure.locator('[data-main]')).not.toBeInViewport();
  await expect(announced(figure)).toContainText('Your job runs 1st');
});

test('the speed is remembered on other pages', async ({ page }) => {
  await button(await openFigure(page, 'claim-race', `${LESSON}?claim-race=1.finish`), 'Speed: 1×').click();
  await expect(button(await openFigure(page, 'clock', '/r4-01/?clock=1.play'), 'Speed: 2×')).toBeVisible();
});
