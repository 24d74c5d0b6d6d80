/** The reader's place: what has been read and predicted, kept in the reader's own browser. */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { MAX_FILE_BYTES } from '#site/progress/limit.ts';
import { coursePage } from '#site/course-map.ts';
import { storageOf } from '#tests/released/releases.ts';
import { expectNoAxeViolations } from './axe.ts';
import { expect, fillStorage, test } from './fixtures.ts';
import { EDITION } from '#progress/progress.ts';
import { answerRightly, lessonAfter, readToTheEnd } from './reading.ts';

const LESSON = '/r4-03/zpopmin/';
const TITLE = coursePage(LESSON)!.title;

const map = (page: Page): Locator => page.locator('.card-grid.modules');
const entry = (within: Locator): Locator =>
  within.getByRole('listitem', { includeHidden: true }).filter({ hasText: TITLE }).last();
const place = (page: Page): Locator => page.locator('reader-place').getByRole('status');

test(
  'marks lessons in the contents and on the home page, and continues with the next one',
  { tag: '@quick' },
  async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto('/');
    await expect(page.getByRole('link', { name: 'Start the course', exact: true })).toBeVisible();
    await expect(place(page)).toHaveText('No progress yet.');
    await expect(page.locator('reader-mark:not(:empty)')).toHaveCount(0);

    await page.goto(LESSON);
    const contents = page.getByRole('navigation', { name: 'Lessons', includeHidden: true });
    await expect(entry(contents)).not.toContainText('read');
    await answerRightly(page.locator('[data-predict="next-active"]'));
    await expect(entry(contents)).toContainText(/ · 1 of \d+ questions correct/);
    await expect(entry(contents)).not.toContainText('· read');
    await readToTheEnd(page);
    await expect(entry(contents)).toContainText(/ · read · 1 of \d+ questions correct/);

    await page.goto('/');
    await expect(entry(map(page))).toContainText(/ · read · 1 of \d+ questions correct/);
    await expect(place(page)).toHaveText(/^1 of \d+ lessons read, 1 of \d+ questions answered correctly\.$/);
    await expect(page.getByRole('link', { name: 'Start the course', exact: true })).toBeHidden();
    await page.getByRole('link', { name: 'Continue the course' }).click();
    await expect(page).toHaveURL(lessonAfter(LESSON));
  },
);

test('downloads, clears, restores and imports progress', async ({ page }) => {
  await page.goto(LESSON);
  await readToTheEnd(page);
  await page.goto('/');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download', exact: true }).click(),
  ]);
  const saved = readFileSync(await download.path());
  expect(JSON.parse(saved.toString())).toEqual({
    version: 3,
    misses: [],
    open: [],
    drafts: [],
    last: LESSON,
    edition: EDITION,
    pages: { [LESSON]: { read: true, right: [], goals: [] } },
  });

  await page.getByRole('button', { name: 'Clear' }).click();
  await expect(place(page)).toContainText('No progress yet.');
  await expect(page.locator('reader-mark:not(:empty)')).toHaveCount(0);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(entry(map(page))).toContainText(' · read');

  await page.getByRole('button', { name: 'Clear' }).click();
  await page.reload();
  await expect(place(page)).toHaveText('No progress yet.');
  const load = page.getByLabel('Load a file');
  await load.setInputFiles({ name: 'other.json', mimeType: 'application/json', buffer: Buffer.from('{}') });
  await expect(place(page)).toContainText('That is not a progress file');
  await load.setInputFiles({ name: 'saved.json', mimeType: 'application/json', buffer: saved });
  await expect(place(page)).toContainText('1 of');
  await expect(entry(map(page))).toContainText(' · read');
});

test('keeps unreadable progress until it is discarded', async ({ page }) => {
  await page.addInitScript(() => {
    if (!localStorage.getItem('seeded')) localStorage.setItem('progress', '{"version":1,"pages":');
    localStorage.setItem('seeded', 'yes');
  });
  await page.goto(LESSON);
  await readToTheEnd(page);
  const notice = page.getByText('cannot be read. It is kept');
  await expect(notice).toBeInViewport();
  await expectNoAxeViolations(page);
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download it' }).click(),
  ]);
  expect(readFileSync(await download.path(), 'utf8')).toBe('{"version":1,"pages":');

  await page.goto('/');
  await expect(entry(map(page))).toContainText(' · read');
  await page.getByRole('button', { name: 'Discard it' }).click();
  await expect(notice).toBeHidden();
  await page.reload();
  await expect(place(page)).toContainText('1 of');
  await expect(notice).toBeHidden();
});

test('warns when storage is full and keeps progress for the page', async ({ page }) => {
  await fillStorage(page);
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto(LESSON);
  const notice = page.getByText('progress can’t be saved');
  await expect(notice).toBeHidden();
  await answerRightly(page.locator('[data-predict="next-active"]'));
  await expect(notice).toBeInViewport();
  await expect(entry(page.getByRole('navigation', { name: 'Lessons', includeHidden: true }))).toContainText('correct');
  await page.getByRole('button', { name: 'Close' }).click();
  await expect(notice).toBeHidden();
});

async function importFile(page: Page, json: string): Promise<void> {
  await page
    .getByLabel('Load a file')
    .setInputFiles({ name: 'progress.json', mimeType: 'application/json', buffer: Buffer.from(json) });
}

/** Adds up the current, optional and retired answers in the summary. */
async function countAnswers(page: Page): Promise<number> {
  const counts = (await place(page).innerText()).matchAll(/(\d+) (?:of \d+ questions|optional|retired)/g);
  return counts.reduce((sum, [, count]) => sum + Number(count), 0);
}

test('code written in one browser opens in another', async ({ page }) => {
  const editor = page.getByRole('textbox', { name: /queue\.js/ });
  await page.goto('/build/');
  await editor.fill('// my own queue');
  await page.goto('/');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Download', exact: true }).click(),
  ]);
  await page.evaluate(() => localStorage.clear());
  await importFile(page, readFileSync(await download.path(), 'utf8'));
  await expect(place(page)).toHaveText('Loaded the file, including 1 program.');
  await page.goto('/build/');
  await expect(editor).toContainText('// my own queue');
});

test('opens stored progress from the first release and shows retired questions apart', async ({ page }) => {
  const stored = storageOf('58b64ad').localStorage;
  await page.addInitScript((items) => Object.assign(localStorage, items), stored);
  await page.goto('/');
  await expect(page.locator('html')).toHaveAttribute('data-theme', stored['starlight-theme']);
  await expect(place(page)).toHaveText(/13 of \d+ lessons read, .* retired questions\.$/);
  expect(await countAnswers(page)).toBe(32);
  await importFile(page, storageOf('b10281a').progressFile);
  await expect(place(page)).toContainText(/24 of \d+ lessons read/);
  expect(await countAnswers(page)).toBeGreaterThanOrEqual(55);
});

test('explains why a newer or oversized file is refused', async ({ page }) => {
  await page.goto('/');
  await importFile(page, '{"version":4}');
  await expect(place(page)).toContainText('newer version');
  await importFile(page, ' '.repeat(MAX_FILE_BYTES + 1));
  await expect(place(page)).toContainText('20 MB limit');
});
