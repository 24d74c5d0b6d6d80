/** What a printed page holds: the text, and the figures as they were at the start. */
import { expect, test, wake } from './fixtures.ts';

const LESSON = '/r4-03/zpopmin/';

test('a printed lesson has its text, its code in whole lines, and its addresses, and nothing to press', async ({
  page,
}) => {
  await page.setViewportSize({ width: 700, height: 900 });
  await page.goto(LESSON);
  await page.emulateMedia({ media: 'print' });

  await expect(page.getByText(new URL(LESSON, page.url()).href, { exact: true })).toBeVisible();
  await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  await expect(page.locator('figure figcaption').first()).toBeVisible();
  await expect(page.getByRole('heading', { name: 'Sources' })).toBeVisible();
  await expect(page.getByRole('button', { name: /^(Back|Reset|Share|Options|Edit and run|Search)$/ })).toHaveCount(0);
  await expect(page.getByRole('banner')).toBeHidden();

  const source = page.locator('section[aria-labelledby="sources"] a').first();
  await expect(source).toBeVisible();
  await expect(page.getByRole('navigation', { name: 'What to do next' })).toBeHidden();
  const address = await source.evaluate((link) => getComputedStyle(link, '::after').content);
  expect(address).toContain(await source.getAttribute('href'));
  const cut = await page
    .locator('pre')
    .evaluateAll((blocks) =>
      blocks.filter((block) => block.scrollWidth > block.clientWidth).map(({ textContent }) => textContent),
    );
  expect(cut).toEqual([]);
});

test('a printed figure shows its settings, in the light theme', async ({ page }) => {
  await page.goto('/r4/');
  const ink = await page.locator('body').evaluate((body) => getComputedStyle(body).color);
  await page.getByRole('button', { name: 'Dark theme' }).click();
  await expect(page.locator('body')).not.toHaveCSS('color', ink);
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('body')).toHaveCSS('color', ink);
  await expect(page.locator('#clock .card-options')).toBeVisible();
  await expect(page.locator('#clock .command-summary')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Copy link' })).toHaveCount(0);
  // A sticky column would be printed over the text that follows it.
  await expect(page.locator('.pair-figure').first()).toHaveCSS('position', 'static');
});

test('a figure prints in its initial state and is restored afterwards', async ({ page }) => {
  await page.goto(LESSON);
  const figure = page.getByRole('figure').first();
  await wake(figure);
  const members = await figure.evaluateHandle(
    (card) => () =>
      Array.from(
        card.querySelectorAll<HTMLElement>('li[data-member]'),
        (item) => `${item.parentElement!.dataset['key']} ${item.dataset['member']}`,
      ),
  );
  const initial = await members.evaluate((read) => read());
  await figure.getByRole('button', { name: 'Pop one job', exact: true }).click();
  await expect(figure).toHaveAttribute('data-step', '1');

  const printed = await members.evaluateHandle((read) => {
    const seen: string[] = [];
    addEventListener('beforeprint', () => seen.push(...read()));
    return seen;
  });
  await page.pdf();
  expect(await printed.jsonValue()).toEqual(initial);
  await expect(figure).toHaveAttribute('data-step', '1');
  expect(await members.evaluate((read) => read())).not.toEqual(initial);
});

test('the playground prints its keys without clipping them', async ({ page }) => {
  await page.setViewportSize({ width: 700, height: 900 });
  await page.goto('/playground/');
  await page.emulateMedia({ media: 'print' });
  const keys = page.getByRole('region', { name: 'Keys', exact: true });
  expect(await keys.evaluate((pane) => pane.scrollHeight - pane.clientHeight)).toBe(0);
});

test('the inspector prints its job cards inside their groups', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto('/inspect/');
  await page.getByRole('button', { name: 'Starved jobs' }).click();
  const figure = page.getByRole('figure');
  await expect(figure.getByRole('list', { name: 'Priority 2' })).toBeVisible();
  // No script runs between the layout for paper and printing, so the cards are measured as soon as the width changes.
  const misplaced = await figure.evaluate((drawing) => {
    drawing.style.width = '680px';
    return [...drawing.querySelectorAll('.job-card')]
      .filter(
        (card) => card.getBoundingClientRect().bottom > card.closest('.queue-group')!.getBoundingClientRect().bottom,
      )
      .map(({ textContent }) => textContent);
  });
  expect(misplaced).toEqual([]);
});
