/** The course works under a path as it does at the root of a host, and says where it is published. */
import { existsSync, readFileSync } from 'node:fs';
import { redirectFor } from '#progress/redirect.ts';
import { COURSE, NOTES } from '#site/course-map.ts';
import { contentOf, openFigure, shareItem, stepOf } from '../figures.ts';
import { expect, wake } from '../fixtures.ts';
import { followLinks } from '../links.ts';
import { answerRightly, lessonAfter, searchFor } from '../reading.ts';
import { FOLDER, test } from './fixtures.ts';

const read = (file: string): string => readFileSync(`${FOLDER}/${file}`, 'utf8');

test('every link leads to a file of the site, or a place in it', () => {
  expect(followLinks(FOLDER, new URL('https://example.org/x/')).broken).toEqual([]);
});

test('search finds a lesson and opens it; what is done there is kept, and the front page leads back', async ({
  page,
}) => {
  await page.goto('./');
  await searchFor(page, 'ZPOPMIN');
  await expect(page).toHaveURL(/\/x\/r4-03\/zpopmin\//);
  await answerRightly(page.locator('[data-predict="next-active"]'));
  const here = page.getByRole('navigation', { name: 'Lessons', includeHidden: true }).locator('[aria-current="page"]');
  await expect(here).toContainText(/1 of \d+ questions correct/);
  await page.getByRole('link', { name: /^Next/ }).click();
  const next = `/x${lessonAfter('/r4-03/zpopmin/')}`;
  await page.waitForURL(next);

  await page.goto('./');
  await page.getByRole('link', { name: 'Continue the course' }).click();
  await expect(page).toHaveURL(next);
});

test('a copied link opens the figure as it was, and the playground takes it along', async ({ page }) => {
  const figure = await openFigure(page, 'ladder', 'r4-03/');
  await figure.getByRole('button', { name: 'Take next' }).click();
  const content = await contentOf(figure);
  await (await shareItem(figure, 'Copy link')).click();
  await expect(figure.getByText('Copied', { exact: true })).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(new URL(link).pathname).toBe('/x/r4-03/');

  await page.goto('glossary/');
  await page.goto(link);
  await wake(figure);
  expect(await contentOf(figure)).toEqual(content);
  await (await shareItem(figure, 'Open in playground')).click();
  await expect(page).toHaveURL(/\/x\/playground\/#3\./);
  await expect(page.locator('.playground').getByRole('group', { name: 'emq:mail:prioritized' })).toBeVisible();
});

test('a mistake is reported with the page, the state of its figures and the version', async ({ page }) => {
  const figure = await openFigure(page, 'ladder', 'r4-03/');
  await figure.getByRole('button', { name: 'Take next' }).click();
  await expect(stepOf(figure)).toHaveText('Step 1 of 1');
  const link = page.getByRole('link', { name: 'Report a mistake' });
  // Nothing leaves this machine.
  await link.evaluate((element) => element.addEventListener('click', (event) => event.preventDefault()));
  await link.click();
  const form = new URL((await link.getAttribute('href'))!);
  expect(form.origin + form.pathname).toBe('https://github.com/owner/name/issues/new');
  expect(form.searchParams.get('title')).toBe('Mistake on “Priority with composite scores”');
  expect(form.searchParams.get('body')).toMatch(/\nPage: http\S+\/x\/r4-03\/\?ladder=3\.\S+\nVersion: \d\S+/);
});

test.describe('on GitHub Pages', () => {
  test.use({ expectedFaults: /Content Security Policy/ });

  test('the policy of a page holds without its header', async ({ page }) => {
    await page.route('**/r4/', async (route) => {
      const response = await route.fetch();
      const { 'content-security-policy': _, ...headers } = response.headers();
      await route.fulfill({ response, headers });
    });
    await page.goto('r4/');
    const ran = await page.evaluate(async () => {
      const refused = new Promise((resolve) => document.addEventListener('securitypolicyviolation', resolve));
      document.body.append(Object.assign(document.createElement('script'), { textContent: 'window.ran = true' }));
      await refused;
      return 'ran' in window;
    });
    expect(ran).toBe(false);
  });
});

test('old links to a figure lead on to where it is now', async ({ page }) => {
  const links = {
    '/r4-02/': '?retry-ladder=1.fail.fail#retry-ladder',
    '/r4-02/promote-one-by-name/': '?promote-one=1.promote-alert.promote-alert#promote-one',
  };
  for (const [from, link] of Object.entries(links)) {
    await page.goto(`.${from}${link}`);
    await page.waitForURL(`**/x${redirectFor(from + link)}`);
    const figure = page.locator(`figure${new URL(page.url()).hash}`);
    await wake(figure);
    await expect(stepOf(figure)).toHaveText(/^Step [12] of [12]$/);
  }
});

test.describe('an address without a page', () => {
  test.use({ expectedFaults: /404/ });

  test('gets the 404 page, which leads to the course map', async ({ page }) => {
    expect((await page.goto('r4/no-such-lesson/'))!.status()).toBe(404);
    await page.getByRole('link', { name: 'the course map' }).click();
    await expect(page).toHaveURL(/\/x\/$/);
  });
});

test('search engines are told of every page, at the address that it is published at', () => {
  expect(read('robots.txt')).toContain('Sitemap: https://example.org/x/sitemap-index.xml');
  expect(read('sitemap-index.xml')).toContain('<loc>https://example.org/x/sitemap-0.xml</loc>');
  const listed = [...read('sitemap-0.xml').matchAll(/<loc>(.*?)<\/loc>/g)].map(([, url]) => url!);
  expect(listed.toSorted()).toEqual([...COURSE, ...NOTES].map(({ url }) => `https://example.org/x${url}`).toSorted());
  for (const url of listed)
    expect(read(`${url.slice('https://example.org/x/'.length)}index.html`)).toContain(
      `<link rel="canonical" href="${url}"`,
    );
});

test('a link to a page brings its card along, and machines find its text', () => {
  const list = read('llms.txt');
  for (const { url } of [...COURSE, ...NOTES]) {
    const [, card = ''] =
      /<meta property="og:image" content="https:\/\/example\.org\/x\/([^"]+)"/.exec(read(`${url}index.html`)) ?? [];
    expect(existsSync(`${FOLDER}/${card}`), url).toBe(true);
    expect(read(`${url}index.html`)).toContain('content="summary_large_image"');
    expect(list).toContain(`](https://example.org/x${url}index.md): `);
  }
});

test('a copied embed shows its figure', async ({ page }) => {
  const figure = await openFigure(page, 'ladder', 'r4-03/');
  await figure.getByRole('button', { name: 'Take next' }).click();
  const content = await contentOf(figure);
  await (await shareItem(figure, 'Copy embed')).click();
  await expect(figure.getByText('Copied', { exact: true })).toBeVisible();
  const code = await page.evaluate(() => navigator.clipboard.readText());
  const [, address = ''] = /src="([^"]+)"/.exec(code) ?? [];
  expect(new URL(address).pathname).toBe('/x/embed/ladder/');
  await page.goto(address.replaceAll('&amp;', '&'));
  await wake(figure);
  expect(await contentOf(figure)).toEqual(content);
});
