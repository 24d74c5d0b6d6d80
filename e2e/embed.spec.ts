/** A figure on another site's page: it works there, its frame is as high as it is, and no other page may be framed. */
import { globSync, readFileSync } from 'node:fs';
import type { FrameLocator, Page } from '@playwright/test';
import { figureId } from '#course/figures/shared/catalogue/figure-id.ts';
import { figureNames } from '#course/figures/testing/registration.ts';
import { ANOTHER_SITE, articleWith } from './another-site.ts';
import { expectNoAxeViolations } from './axe.ts';
import { contentOf, openFigure, seekTo, shareItem, stepOf } from './figures.ts';
import { expect, test, wake } from './fixtures.ts';

test.describe('on another site', () => {
  test.use({ expectedFaults: new RegExp(`^request: ${ANOTHER_SITE}|^console: Framing`) });

  test('a figure works in a sandboxed frame that has no origin', async ({ page, baseURL }) => {
    const article = await articleWith(
      `<iframe sandbox="allow-scripts" width="700" height="700" src="${baseURL}/embed/clock/"></iframe>`,
    );
    await page.goto(article.address).finally(article.close);
    const figure = page.frameLocator('iframe').locator('figure');
    await figure.getByRole('button', { name: 'Wake worker' }).click();
    await expect(figure).toHaveAttribute('data-step', '1');
  });

  test('Options keep their layout when the frame grows to fit them', async ({ page, baseURL }) => {
    const article = await articleWith(`<iframe width="700" height="740" src="${baseURL}/embed/clock/"></iframe>`);
    await page.goto(article.address).finally(article.close);
    const figure = page.frameLocator('iframe').locator('figure');
    await wake(figure);
    await figure.getByRole('button', { name: 'Options' }).click();
    const { height } = await figure.locator('.card-options').boundingBox();
    await page.locator('iframe').evaluate((frame) => (frame.height = '900'));
    await expect.poll(() => figure.evaluate(() => innerHeight)).toBe(900);
    expect(await figure.locator('.card-options').boundingBox()).toMatchObject({ height });
  });

  test('what “Copy embed” gives shows the figure as it is, works by mouse and keyboard, and is as high as it needs', async ({
    page,
    context,
  }) => {
    test.slow();
    // On this page the figure has an opening of its own.
    const figure = await openFigure(page, 'clock', '/r4-01/');
    await figure.getByRole('button', { name: 'Restart worker' }).click();
    await seekTo(figure);
    const copy = async (what: string): Promise<string> => {
      await page.evaluate(() => navigator.clipboard.writeText(''));
      await (await shareItem(figure, `Copy ${what}`)).click();
      await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).not.toBe('');
      return page.evaluate(() => navigator.clipboard.readText());
    };
    const code = await copy('embed');
    const wanted = await contentOf(figure);
    // The transcript ends with what the figure shows.
    const text = await copy('as text');
    expect(text).toContain('\n\n1. The worker claimed `welcome` and `invoice`');
    expect(text.split('\n1. ')[1]!.split('\n').slice(1).join('\n').replaceAll(/^> /gm, '')).toBe(wanted.commandLog);

    const host = await articleWith(code);
    const article = await context.newPage();
    await article.addInitScript(() => {
      const told: unknown[] = [];
      Object.assign(window, { told });
      addEventListener('message', ({ data }) => told.push(data));
    });
    await article.setViewportSize({ width: 960, height: 700 });
    await article.goto(host.address);
    const frame = article.frameLocator('iframe[title="Delayed jobs and the clock"]');
    const embedded = frame.locator('figure');
    await wake(embedded);
    await expect.poll(() => contentOf(embedded)).toEqual(wanted);
    await expectWholeFigure(article, frame);

    const step = (await stepOf(embedded).textContent())!;
    await embedded.getByRole('button', { name: 'Reset' }).click();
    await expect(stepOf(embedded)).toHaveText('Step 0 of 0');
    expect(step).not.toBe('Step 0 of 0');

    await article.setViewportSize({ width: 320, height: 700 });
    await expectWholeFigure(article, frame);
    // The keyboard comes into the frame, works there, and leaves it again.
    await article.getByRole('link', { name: 'before' }).focus();
    const main = embedded.locator('[data-main]');
    await expect(async () => {
      await article.keyboard.press('Tab');
      await expect(main).toBeFocused({ timeout: 100 });
    }).toPass({ intervals: [0] });
    await article.keyboard.press('Enter');
    await expect(stepOf(embedded)).toHaveText('Step 1 of 1');
    await expect(async () => {
      await article.keyboard.press('Tab');
      await expect(article.getByRole('link', { name: 'after' })).toBeFocused({ timeout: 100 });
    }).toPass({ intervals: [0] });

    const told = await article.evaluate(() => (window as unknown as { told: object[] }).told);
    for (const message of told) expect(Object.keys(message)).toEqual(['figureHeight']);
    host.close();
  });

  test('a page that is no embed is not shown', async ({ page, baseURL }) => {
    const host = await articleWith(`<iframe src="${new URL('/r4/', baseURL)}"></iframe>`);
    const refused = page.waitForEvent('console', (message) => /frame-ancestors/.test(message.text()));
    await page.goto(host.address);
    await refused;
    host.close();
  });
});

test('an embed has the theme it is asked for, no faults that axe finds, and leads out of its frame', async ({
  page,
}) => {
  const address = '/embed/script/moveToActive/';
  for (const theme of ['light', 'dark'] as const) {
    // The system wants the other one.
    await page.emulateMedia({ colorScheme: theme === 'light' ? 'dark' : 'light', reducedMotion: 'reduce' });
    await page.goto(`${address}?theme=${theme}`);
    await wake(page.locator('figure'));
    const scheme = (): Promise<string> => page.evaluate(() => getComputedStyle(document.documentElement).colorScheme);
    expect(await scheme()).toBe(theme);
    await expectNoAxeViolations(page);
  }
  await page.goto(`${address}?theme=auto`);
  expect(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme)).toBe('light dark');
  const tab = page.waitForEvent('popup');
  await (await shareItem(page.locator('figure'), 'Open in playground')).click();
  expect(new URL((await tab).url()).pathname).toBe('/playground/');
});

test('every figure has an embed, which search engines and the search pass over', () => {
  const embeds = globSync('**/index.html', { cwd: 'dist/embed' }).map((file) => file.replace(/\/?index\.html$/, ''));
  for (const id of figureNames().map(figureId)) expect(embeds.some((embed) => embed.split('/')[0] === id)).toBe(true);
  for (const embed of embeds.filter(Boolean)) {
    const html = readFileSync(`dist/embed/${embed}/index.html`, 'utf8');
    expect(html).toContain(`<figure data-figure="${embed.split('/')[0]}"`);
    expect(html).toContain('<meta name="robots" content="noindex"');
  }
  expect(readFileSync('dist/search.json', 'utf8')).not.toContain('"url":"/embed/');
});

test('an embed that there is not says so, in its frame, too', async ({ request }) => {
  const response = await request.get('/embed/no-such-figure/');
  expect(response.status()).toBe(404);
  expect(await response.text()).toContain('There is no figure at this address.');
  expect(response.headers()['content-security-policy']).not.toContain('frame-ancestors');
});

/** Fails where the frame is higher or lower than what is in it, or not as wide as there is room. */
async function expectWholeFigure(article: Page, frame: FrameLocator): Promise<void> {
  await expect(async () => {
    const inside = await frame.locator('html').evaluate((html) => ({
      height: Math.ceil(html.getBoundingClientRect().height),
      room: innerHeight,
      isCut: html.scrollWidth > innerWidth,
    }));
    expect(inside).toEqual({ height: inside.room, room: inside.room, isCut: false });
    const { width } = (await article.locator('iframe').boundingBox())!;
    expect(width).toBe(await article.evaluate(() => document.body.clientWidth));
  }).toPass();
}

test('a figure still works after its frame has been too narrow to draw it', async ({ page }) => {
  const figure = await openFigure(page, 'starvation', '/embed/starvation/');
  await page.setViewportSize({ width: 90, height: 650 });
  await expect(figure.locator('.drawing-layout')).toHaveAttribute('data-width', '200');
  await page.setViewportSize({ width: 700, height: 650 });
  await figure.locator('[data-main]').click();
  await expect(figure).toHaveAttribute('data-step', '1');
});
