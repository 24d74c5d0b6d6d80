/** The levels of "Write the score". */
import { LEVELS } from '#practice/score/levels/levels.ts';
import type { Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { membersOf } from './figures.ts';
import { expect, test } from './fixtures.ts';

const fieldOf = (page: Page) => page.getByRole('textbox', { name: 'score' });
const verdictOf = (page: Page) => page.locator('[data-score-result]');

async function write(page: Page, formula: string, result: string): Promise<void> {
  await fieldOf(page).fill(formula);
  await expect(verdictOf(page)).toHaveAttribute('data-score-result', result);
}

for (const [width, height, colorScheme] of [
  [1366, 650, 'light'],
  [390, 664, 'dark'],
] as const) {
  test(`at ${width} px, every level fits the first screen, and can be solved and popped`, async ({ page }) => {
    test.slow();
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: 'reduce', colorScheme });
    await page.goto('/score/');
    for (const { goal, answer, readFirst } of LEVELS) {
      const figure = page.getByRole('figure', { name: goal });
      await expect(figure.locator('figcaption')).toBeInViewport({ ratio: 1 });
      await expect(fieldOf(page)).toBeInViewport({ ratio: 1 });
      await expect(verdictOf(page)).not.toContainText(/Not yet|Solved/);
      if (readFirst) await expectNoAxeViolations(page);
      await write(page, answer, 'solved');
      await expect(figure.locator('[data-main]')).toHaveText(/Next level|Start the core path/);
      for (const part of [
        figure.locator('[data-stage]'),
        fieldOf(page),
        verdictOf(page),
        figure.getByRole('link').last(),
      ])
        await expect(part).toBeInViewport({ ratio: 1 });
      const [head] = await membersOf(figure, 'jobs');
      await figure.getByRole('button', { name: 'Pop', exact: true }).press('Enter');
      await expect(figure.getByLabel('Command and reply')).toContainText(`ZPOPMIN jobs → ${head.member}`);
      await figure.getByRole('link').first().press('Enter');
    }
    await page.reload();
    await expect(page.getByRole('link', { name: /solved$/ })).toHaveCount(LEVELS.length);
  });
}

test('a phone can solve level 2 without typing, and level 3 gives credit for a large multiplier', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/score/#level-2');
  await expect(fieldOf(page)).toHaveValue('priority');
  for (const name of ['×', '1', '0', '000', '000', '000', '+', 'arrival'])
    await page.getByRole('button', { name, exact: true }).click();
  await expect(verdictOf(page)).toContainText('Solved.');
  await page.getByRole('link', { name: 'Next level' }).click();
  await expect(verdictOf(page)).toContainText('Your formula already had room');
});

test('level 4 ends the basics once the first three are solved, and leads to the core path', async ({ page }) => {
  const figure = page.getByRole('figure');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/score/#level-4');
  await write(page, LEVELS[3]!.answer, 'solved');
  await expect(figure.getByText('Levels 1, 2 and 3 are still unsolved.', { exact: true })).toBeVisible();
  await page.getByRole('link', { name: /^Level 1/ }).click();
  for (const { goal, answer } of LEVELS.slice(0, 3)) {
    await expect(figure).toContainText(goal);
    await write(page, answer, 'solved');
    await page.getByRole('link', { name: 'Next level' }).click();
  }
  await expect(figure.getByText('You’ve finished the basics.', { exact: true })).toBeInViewport();
  await expect(figure.locator('[aria-live=polite]')).toContainText('You’ve finished the basics.');
  await expectNoAxeViolations(page);
  await page.getByRole('link', { name: 'Try the harder levels' }).click();
  await expect(page.getByRole('heading', { name: 'Nobody starves' })).toBeVisible();
  await page.goBack();
  await page.getByRole('link', { name: 'Start the core path' }).click();
  await expect(page).toHaveURL(/\/basics\//);
});

test('putting the jobs back returns the focus to Pop', async ({ page }) => {
  const pop = page.getByRole('button', { name: 'Pop', exact: true });
  await page.goto('/score/');
  await write(page, 'arrival', 'solved');
  await pop.press('Enter');
  await page.getByRole('button', { name: 'Put the jobs back' }).press('Enter');
  await expect(pop).toBeFocused();
});

/** Lists the scores that are wider than their blocks. */
function findSpills(labels: Element[]): string[] {
  return labels
    .filter((label) => label.getBoundingClientRect().width > label.closest('.plinth')!.getBoundingClientRect().width)
    .map((label) => label.textContent);
}

for (const width of [1366, 1000, 390, 320]) {
  test(`at ${width} px, long scores stay on their blocks`, async ({ page }) => {
    test.slow();
    const labels = page.locator('.score-value');
    await page.setViewportSize({ width, height: 664 });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    for (const [tab, formula] of [
      ['level-3', 'priority * N + arrival'],
      ['level-5', 'now + priority * N'],
      ['level-6', '-bid * N + now'],
      ['level-7', 'max(previous, popped) + N'],
    ] as const) {
      await page.goto(`/score/#${tab}`);
      await expect(page.locator(`#${tab}`)).toHaveAttribute('aria-current', 'step');
      for (const number of ['4444', '1e8', '2 ** 32', '1e10', '1e14', '4e300', '(1 / 3)']) {
        await fieldOf(page).fill(formula.replace('N', number));
        await expect(verdictOf(page)).toHaveAttribute('data-score-result', /solved|failed/);
        await expect(labels.first()).toBeVisible();
        await expect.poll(() => labels.evaluateAll(findSpills), `${tab} with ${number}`).toEqual([]);
      }
    }
    await page.goto('/score/#level-3');
    await expect(page.getByRole('heading', { name: 'A year later' })).toBeVisible();
    await write(page, 'priority * 1e10 + arrival', 'solved');
    await expect(labels.filter({ hasText: '1e10 + 3' })).toBeVisible();
  });
}

test('forced colours still show the open level and the waits', async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await page.goto('/score/#level-5');
  await expect(page.locator('.score-meters i').first()).toHaveCSS('background-image', /gradient/);
  const fills = await page
    .getByRole('link', { name: /^Level [456]/ })
    .evaluateAll((tabs) => tabs.map((tab) => getComputedStyle(tab).backgroundColor));
  expect(fills[0]).toBe(fills[2]);
  expect(fills[1]).not.toBe(fills[0]);
});

test('a level’s link survives punctuation, the skip link and a reload', async ({ page }) => {
  const heading = page.getByRole('heading', { name: 'Run it later' });
  await page.goto('/score/#level-4).');
  await expect(heading).toBeVisible();
  await page.getByRole('link', { name: 'Skip to content' }).press('Enter');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('link', { name: /^Level 1/ })).toBeFocused();
  await expect(page).toHaveURL(/#level-4/);
  await page.reload();
  await expect(heading).toBeVisible();
});

test('typing before the page is ready changes no saved formula', async ({ page }) => {
  await page.goto('/score/');
  await write(page, 'arrival * 7', 'solved');
  await page.getByRole('link', { name: /^Level 3/ }).click();
  await expect(page.getByRole('heading', { name: 'A year later' })).toBeVisible();
  await write(page, 'priority * 98765', 'failed');
  const scripts = Promise.withResolvers<void>();
  // The theme's script blocks rendering.
  await page.route(/_astro\/(?!theme\.).*\.js$/, (route) => scripts.promise.then(() => route.continue()));
  await page.reload({ waitUntil: 'commit' });
  await expect(fieldOf(page)).toBeDisabled();
  await fieldOf(page).click({ force: true });
  await page.keyboard.type('123');
  scripts.resolve();
  await expect(fieldOf(page)).toHaveValue('priority * 98765');
  await page.getByRole('link', { name: /^Level 1/ }).click();
  await expect(fieldOf(page)).toHaveValue('arrival * 7');
});

for (const tab of ['level-1', 'your-own']) {
  test(`${tab} refuses to copy a link that it couldn’t open`, async ({ page }) => {
    const copy = page.getByRole('button', { name: 'Copy link' });
    await page.goto(`/score/#${tab}`);
    await expect(page.locator(`#${tab}`)).toHaveAttribute('aria-current', 'step');
    await fieldOf(page).fill('1'.padEnd(501));
    await expect(copy).toBeDisabled();
    await expect(page.getByText('can’t be copied, because its formula has more than 500 characters')).toBeVisible();
    await fieldOf(page).fill('1'.padEnd(500));
    await expect(copy).toBeEnabled();
  });
}

test('half-typed text keeps the picture and is not announced, but a mistake is', async ({ page }) => {
  await page.goto('/score/');
  const figure = page.getByRole('figure');
  await write(page, '-arrival', 'failed');
  const members = await membersOf(figure, 'jobs');
  await write(page, '-arrival *', 'invalid');
  await expect(figure.locator('[aria-live=polite]')).toBeEmpty();
  await write(page, '2^32', 'invalid');
  await expect(figure.locator('[aria-live=polite]')).toContainText('XOR');
  expect(await membersOf(figure, 'jobs')).toEqual(members);
});

test('opening and editing a link keeps the reader’s own formula', async ({ page }) => {
  await page.goto('/score/');
  await write(page, 'arrival * 2', 'solved');
  await page.getByRole('button', { name: 'Copy link' }).click();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await write(page, '-arrival', 'failed');
  await page.goto(link);
  await expect(fieldOf(page)).toHaveValue('arrival * 2');
  await write(page, 'arrival * 3', 'solved');
  await page.reload();
  await expect(fieldOf(page)).toHaveValue('arrival * 3');
  await page.getByLabel('Your versions').selectOption({ index: 1 });
  await expect(fieldOf(page)).toHaveValue('-arrival');
});

for (const tab of ['level-2', 'your-own']) {
  test(`the keypad’s Clear keeps the formula of ${tab}, through a second press and a reload`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await page.goto(`/score/#${tab}`);
    const clear = page.getByRole('button', { name: 'Clear', exact: true });
    await fieldOf(page).fill('priority * 77');
    await clear.dblclick();
    await expect(fieldOf(page)).toHaveValue('');
    await page.getByRole('button', { name: 'Undo' }).click();
    await expect(fieldOf(page)).toHaveValue('priority * 77');
    await clear.click();
    await page.reload();
    await expect(fieldOf(page)).toHaveValue('');
    const label = await page.getByRole('option', { name: 'Your code' }).textContent();
    await page.getByLabel('Your versions').selectOption({ label: label! });
    await expect(fieldOf(page)).toHaveValue('priority * 77');
  });
}

test('Ctrl+Z brings back a formula that Reset or pasted lines replaced', async ({ page }) => {
  await page.goto('/score/');
  await fieldOf(page).press('Control+A');
  await fieldOf(page).pressSequentially('arrival * 2');
  await page.getByRole('button', { name: 'Reset' }).click();
  await fieldOf(page).press('Control+z');
  await expect(fieldOf(page)).toHaveValue('arrival * 2');
  await page.evaluate(() => navigator.clipboard.writeText('arrival\n+ 1'));
  await fieldOf(page).press('Control+A');
  await fieldOf(page).press('Control+V');
  await expect(fieldOf(page)).toHaveValue('arrival + 1');
  await fieldOf(page).press('Control+z');
  await expect(fieldOf(page)).toHaveValue('arrival * 2');
});

test('a level’s link leaves out a URL’s login', async ({ page }) => {
  await page.goto('/score/');
  await write(page, 'redis://admin:hunter2@db', 'invalid');
  await page.getByRole('button', { name: 'Copy link' }).click();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await expect(fieldOf(page)).toHaveValue(/hunter2/);
  await page.evaluate(() => localStorage.clear());
  await page.goto(link);
  await page.reload();
  await expect(fieldOf(page)).toHaveValue('redis://removed:removed@db');
});

test('formulas and solved levels survive export and import', async ({ page }) => {
  await page.goto('/score/');
  await write(page, 'arrival + 5', 'solved');
  await page.goto('/');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download' }).click();
  const file = await (await download).path();
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await page.getByLabel('Load a file').setInputFiles(file);
  await expect(page.getByText('1 of 7 levels solved').first()).toBeVisible();
  await page.goto('/score/');
  await expect(fieldOf(page)).toHaveValue('arrival + 5');
});
