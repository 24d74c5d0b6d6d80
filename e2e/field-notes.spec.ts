import { NOTE_NAMES } from '#course/figures/script/walkthroughs/index.ts';
import { expect, test, wake } from './fixtures.ts';

const PAGE = '/field-notes/';

// The tours share one component, and tour.test.ts follows each of them under Node.
test('a tour ends with the keys in its note’s table', async ({ page }) => {
  await page.goto(PAGE);
  for (const id of [NOTE_NAMES[0], NOTE_NAMES.at(-1)]) {
    const note = page.locator(`section[id="${id}"]`);
    await note.getByText('Step through the script').click();
    const figure = note.locator('figure[data-figure="script"]');
    await wake(figure);
    await figure.getByRole('button', { name: 'Finish' }).click();
    await figure.getByRole('switch', { name: 'Debugger' }).click();
    await expect(figure.locator('.card-status')).toHaveText(/^The script sent/);
    const told = await note.locator('.outcome tbody').evaluateAll((bodies) =>
      bodies.map((body) => ({
        key: body.querySelector('code')!.textContent,
        members: [...body.querySelectorAll('td:last-child b')].map((member) => member.textContent),
      })),
    );
    for (const { key, members } of told) {
      const list = figure.locator(`ol[data-key="${key}"]`);
      // Strings have no members.
      if (await list.evaluate((element) => element.parentElement!.querySelector('b') !== null)) continue;
      const shown = await list.locator('> li').evaluateAll((items) => items.map((item) => item.dataset.member));
      expect(shown.slice(0, members.length), `${id}: ${key}`).toEqual(members);
    }
    await note.getByText('Step through the script').click();
  }
});

test('links open a note, or its debugger at the right line', async ({ page }) => {
  await page.goto(`${PAGE}#tier-past-2-21`);
  await expect(page.getByRole('heading', { name: /^Very large priority/ })).toBeInViewport();

  await page.goto(`${PAGE}?replay-ten-before-nine=1.to-3#replay-ten-before-nine`);
  const figure = page.locator('#replay-ten-before-nine');
  await wake(figure);
  await expect(figure).toHaveAttribute('data-step', '3');
  await expect(figure.locator('[data-current]')).toHaveAttribute('data-line', '34');

  await figure.getByRole('switch', { name: 'Debugger' }).click();
  await expect(figure.getByRole('button', { name: /^Stop 1/ })).toHaveAttribute('aria-current', 'step');
});

test('the index links to every note by its only heading', async ({ page }) => {
  await page.goto(PAGE);
  const index = page.getByRole('navigation', { name: 'Notes by symptom' });
  for (const id of NOTE_NAMES) {
    const name = await page.locator(`section[id="${id}"] :is(h2, h3)[id]`).innerText();
    await expect(index.getByRole('link', { name }).first()).toHaveAttribute('href', `#${id}`);
  }
});

test('the key order figure stays closed until a link points to it', async ({ page }) => {
  await page.goto(PAGE);
  await expect(page.locator('#key-order')).toBeHidden();
  await page.goto(`${PAGE}#keys-go-by-position`);
  await expect(page.locator('#key-order')).toBeVisible();
});

test('the index links to every note without a replay too', async ({ page }) => {
  await page.goto(PAGE);
  const notes = await page
    .locator('.field-note:not(:has(.outcome))')
    .evaluateAll((sections) => sections.map(({ id }) => `#${id}`));
  const links = await page
    .getByRole('navigation', { name: 'Notes by symptom' })
    .getByRole('link')
    .evaluateAll((anchors) => anchors.map((anchor) => anchor.getAttribute('href')));
  expect(notes).toContain('#econnreset');
  expect(links).toEqual(expect.arrayContaining(notes));
});

test('a symptom leads to its note and a recipe', async ({ page }) => {
  await page.goto(PAGE);
  const name = /^A parent job is stuck in waiting-children/;
  await page.getByRole('list', { name: 'Gets stuck' }).getByRole('link', { name }).click();
  await expect(page.getByRole('heading', { name })).toBeInViewport();
  await page.locator('#stuck-parent').getByText('Show the fix in code').click();
  const example = page.getByRole('group', { name: 'Example: fix-stuck-parent' });
  await expect(example.getByRole('button', { name: 'Copy recipe' })).toBeVisible();
});
