/** The home page: its cards, and where it sends a new reader, a returning one and one who has finished. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { INCIDENTS } from '#practice/on-call/incidents/index.ts';
import { markSolved } from '#progress/exercises.ts';
import { EMPTY_PROGRESS, markAnswered, markPlace, markReached, markRead, type Progress } from '#progress/progress.ts';
import { COURSE, coursePage, LESSONS, pagesInside } from '#site/course-map.ts';
import { CORE_LESSONS, CORE_PATH } from '#site/routes.ts';
import { COLOURS, expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

const PRIORITIES = ['/r4-03/', ...pagesInside(coursePage('/r4-03/')!).map(({ url }) => url)];
const ALL = LESSONS.map(({ url }) => url);

const having = (read: readonly string[]): Progress => markPlace(read.reduce(markRead, EMPTY_PROGRESS), read.at(-1)!);
const link = (page: Page, name: string): Locator => page.getByRole('main').getByRole('link', { name, exact: true });
const card = (page: Page, name: string): Locator =>
  page.getByRole('listitem').filter({ has: page.getByRole('heading', { name, exact: true }) });

/** Stores progress as another tab would. */
async function store(page: Page, progress: Progress, route = 'full'): Promise<void> {
  const items = { progress: JSON.stringify(progress), route };
  await page.evaluate((entries) => {
    for (const [key, value] of entries) localStorage.setItem(key, value);
    dispatchEvent(new Event('storage'));
  }, Object.entries(items));
}

function boxesOf(parts: Locator): Promise<number[][]> {
  return parts.evaluateAll((elements) =>
    elements.map((element) => {
      const { x, y, height } = element.getBoundingClientRect();
      return [x, y + scrollY, height].map(Math.round);
    }),
  );
}

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('shows the checker’s race, and links to the testing package', async ({ page }) => {
    await page.goto('/');
    const race = page.getByRole('figure', { name: /^The checker found a race. Both workers got/ });
    const results = race.getByRole('listitem').filter({ hasText: 'take() →' });
    await expect(results).toHaveText([/'invoice'/, /'invoice'/]);
    await expect(results.last()).toBeVisible();
    await expect(link(page, 'testing package')).toHaveAttribute('href', '/production/testing/');
  });

  test('leads to the tour once, and lists it first among the lessons', async ({ page }) => {
    await page.goto('/');
    await expect(page.locator('main a[href="/tour/"]:visible')).toHaveText(['See why, in ten minutes']);
    await expect(page.locator('.site-menu a[href="/tour/"]')).toHaveCount(1);
    await expect(page.locator('#contents a').first()).toHaveAttribute('href', '/tour/');
  });

  test('opens the core path’s outline for a link to it', async ({ page }) => {
    await page.goto('/#core-path');
    await expect(page.locator('#core-path').getByRole('link', { name: /\d+ min/ })).toHaveCount(CORE_PATH.length);
  });

  test('reaches every page of the course', async ({ page }) => {
    await page.goto('/');
    await expect(link(page, 'Start the course')).toHaveAttribute('href', '/basics/?route=core');
    for (const expander of await page.locator('course-card summary').all()) await expander.press('Enter');
    for (const { url } of COURSE.slice(1))
      await expect(page.locator(`.sl-markdown-content a[href="${url}"]:visible`).first(), url).toBeVisible();
  });
});

test('a phone’s first screen offers the tour, or Continue to a returning reader', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/');
  await expect(link(page, 'See why, in ten minutes').first()).toBeInViewport({ ratio: 1 });
  await store(page, having(['/basics/']), 'core');
  await expect(link(page, 'Continue the course').first()).toBeInViewport({ ratio: 1 });
  await link(page, 'Continue the course').first().click();
  await expect(page).toHaveURL('/r4/');
});

test('no link on the home page, the tour or a lesson has only generic text', () => {
  // The texts that Lighthouse's link-text audit rejects.
  const generic =
    /^(click (here|this)|go|(right )?here|(more )?information|more info|((learn|read|see) )?more|start|this)$/i;
  for (const path of ['/', '/tour/', ...ALL]) {
    const links = readFileSync(`dist${path}index.html`, 'utf8').matchAll(/<a\s[^>]*>(.*?)<\/a>/gs);
    const texts = Array.from(links, ([, html]) => html!.replaceAll(/<[^>]+>/g, '').trim());
    expect(texts, path).not.toHaveLength(0);
    expect(
      texts.filter((text) => generic.test(text)),
      path,
    ).toEqual([]);
  }
});

test('a module card starts, continues and then reviews its module', async ({ page }) => {
  await page.goto('/');
  await expect(link(page, 'Start Priority with composite scores')).toHaveAttribute('href', '/r4-03/');

  await store(page, markAnswered(having(['/r4-03/']), '/r4-03/', 'a-retired-question'));
  await expect(link(page, 'Continue Priority with composite scores')).toHaveAttribute('href', PRIORITIES[1]!);
  await card(page, 'Priority with composite scores').getByText(`1 of ${PRIORITIES.length} lessons read`).click();
  await expect(
    card(page, 'Priority with composite scores').getByRole('link', { name: /min · read · 1 question correct/ }),
  ).toBeVisible();

  await store(page, having(PRIORITIES));
  await expect(link(page, 'Review Priority with composite scores')).toHaveAttribute('href', '/review/?module=r4-03');
});

test('the breadcrumb leads to the reader’s position on the core path', async ({ page }) => {
  await page.goto('/r4-03/?route=core');
  const trail = page.getByRole('navigation', { name: 'Breadcrumb' });
  await expect(trail).toContainText('Lesson 4 of 7 · R4.03 ·');
  await trail.getByRole('link', { name: 'Core path' }).press('Enter');
  const current = page.locator('#core-path [aria-current="step"]');
  await expect(current).toContainText('Lesson 4');
  await expect(current).toBeInViewport();
  await store(page, having(CORE_LESSONS.slice(0, 2)), 'core');
  await expect(current).toHaveAttribute('href', '/build/?route=core#step-1');
  await expect(page.locator('.core-outline summary')).toContainText('2 done');
});

test('counts workshop tasks and incidents', async ({ page }) => {
  await page.goto('/');
  const withTask = markReached(EMPTY_PROGRESS, '/r4-06/', 'workshop/reminder');
  await store(page, markSolved(withTask, '/on-call/', INCIDENTS[0]!.name));
  await expect(card(page, 'Workshop').locator('summary')).toContainText(/1 of \d+ tasks done/);
  await expect(card(page, 'On call')).toContainText(`1 of ${INCIDENTS.length} incidents resolved`);
  await expect(link(page, 'Continue On call')).toHaveAttribute('href', `/on-call/#${INCIDENTS[1]!.name}`);
});

test('leads to the next stop, and keeps the routes of an earlier edition finished', async ({ page }) => {
  await page.goto('/');
  const next = link(page, 'Continue the course');
  await store(page, having(CORE_LESSONS.slice(0, 2)), 'core');
  await expect(next).toHaveAttribute('href', '/build/?route=core#step-1');
  await expect(card(page, 'Core path')).toContainText(`2 of ${CORE_LESSONS.length} lessons read`);

  await store(page, { ...having(CORE_LESSONS.slice(0, 6)), edition: 1 }, 'core');
  await expect(next).toHaveAccessibleDescription(/^Core path complete New: Build a queue, step 1/);
  await expect(card(page, 'Core path')).toContainText(/Complete\s*8 new stops/);

  await store(page, { ...having(ALL), edition: 1 });
  await expect(next).toHaveAccessibleDescription(/^Full course complete/);
  await expect(card(page, 'Full course')).toContainText('Complete');
});

test('opening a card leaves the rest of its row as it was', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto('/');
  const neighbour = card(page, 'Schedulers and repeatable jobs').locator('.face, details');
  const before = await boxesOf(neighbour);
  await card(page, 'Delayed jobs').locator('summary').press('Enter');
  await expect(card(page, 'Delayed jobs').getByRole('link', { name: /R4\.01\.1 · \d+ min/ })).toBeVisible();
  expect(await boxesOf(neighbour)).toEqual(before);
});

for (const width of [320, 768, 1200]) {
  test(`progress moves nothing at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: 900 });
    await page.goto('/');
    await page.evaluate(async () => void (await document.fonts.ready));
    await page.locator('.core-outline summary').press('Enter');
    const parts = page.locator('#core-path li, .first-step a:visible, left-off > *, route-card > *, course-card > *');
    const before = await boxesOf(parts);
    const longest = LESSONS.toSorted((a, b) => b.title.length - a.title.length)[0]!;
    for (const progress of [markPlace(having(ALL.slice(0, 1)), longest.url), having(CORE_LESSONS), having(ALL)]) {
      await store(page, progress);
      await expect(link(page, 'Start the course')).toBeHidden();
      expect(await boxesOf(parts)).toEqual(before);
    }
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  });
}

test('open cards are accessible on a phone, in both themes', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/');
  await store(page, having(CORE_LESSONS), 'core');
  for (const expander of await page.locator('course-card summary').all()) await expander.press('Enter');
  const targets = await boxesOf(page.locator('course-card :is(.action, summary, .entries a)'));
  expect(Math.min(...targets.map(([, , height]) => height!))).toBeGreaterThanOrEqual(44);
  await expectNoAxeViolations(page, undefined, 'main');
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expectNoAxeViolations(page, COLOURS, 'main');
});
