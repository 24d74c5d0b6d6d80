/** What the reader does before the page's scripts arrive takes effect afterwards, once. */
import type { Locator, Page } from '@playwright/test';
import { readList, storageOf } from '#tests/released/releases.ts';
import { stepOf } from './figures.ts';
import { expect, scrollOf, test, wake } from './fixtures.ts';

/** Opens a page, or reloads the open one, without its modules. The returned function lets them through. */
async function openWithoutScripts(page: Page, path?: string): Promise<() => void> {
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  // The theme's script blocks rendering.
  await page.route(/_astro\/(?!theme\.).*\.js$/, (route) => released.then(() => route.continue()));
  await (path ? page.goto(path, { waitUntil: 'commit' }) : page.reload({ waitUntil: 'commit' }));
  await page.locator('footer').last().waitFor();
  return release;
}

async function pressDisabled(control: Locator): Promise<void> {
  await expect(control).toBeDisabled();
  await control.click({ force: true });
}

test('repeats early presses on a figure, a question, the exercise and Search', async ({ page }) => {
  const release = await openWithoutScripts(page, '/r4-03/zpopmin/');
  const figure = page.locator('figure#zpopmin');
  const question = page.locator('[data-predict]:has([type=radio])').first();
  await pressDisabled(figure.getByRole('button', { name: 'Pop one job', exact: true }));
  await pressDisabled(figure.getByRole('button', { name: 'Pop one job', exact: true }));
  await question.getByRole('radio').last().check();
  await question.getByRole('button', { name: 'Check' }).click();
  await pressDisabled(page.getByRole('button', { name: 'Open the exercise' }));
  await pressDisabled(page.getByRole('button', { name: 'Search' }));
  release();

  await expect(page.getByRole('dialog', { name: 'Search the course' })).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.exercise-panel')).toBeVisible();
  // An island that was scrolled past hydrates when it is back in view.
  await question.evaluate((card) => card.scrollIntoView());
  await expect(question.getByRole('radio').last()).toBeChecked();
  await expect(question.locator('[data-correct=true]')).toHaveCount(1);
  await figure.scrollIntoViewIfNeeded();
  await expect(stepOf(figure)).toHaveText('Step 1 of 1');
});

test('stays where the reader has scrolled to when it repeats a press on the drawn INCR switch', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const release = await openWithoutScripts(page, '/r4-03/fifo-within-a-tier/');
  const drawnSwitch = page.locator('.incr-counter:visible > button');
  await pressDisabled(drawnSwitch);
  await drawnSwitch.evaluate((button) => scrollBy(0, button.getBoundingClientRect().bottom + 200));
  const before = await scrollOf(page);
  release();
  await expect(page.getByRole('switch', { name: 'INCR counter' })).toBeChecked();
  expect(await scrollOf(page)).toBe(before);
});

test('keeps a question’s answer and the focus when it hydrates', async ({ page }) => {
  const release = await openWithoutScripts(page, '/r4-03/zpopmin/');
  const question = page.locator('[data-predict]:has([type=radio])').first();
  const option = question.getByRole('radio').last();
  await option.press('Space');
  release();
  await wake(question);
  await expect(option).toBeFocused();
  await expect(option).toBeChecked();
  await page.keyboard.press('Enter');
  await expect(question.getByRole('status')).toContainText(/Correct|Not quite/);
});

test('checks an answer that the browser restored after the question hydrated', async ({ page }) => {
  await page.goto('/basics/');
  const question = page.locator('[data-predict]:has([type=radio])').first();
  await wake(question);
  const option = question.getByRole('radio').last();
  // This is what Back does, at a time that a test can't control.
  await option.evaluate((input) => (input.checked = true));
  await question.getByRole('button', { name: 'Check' }).click();
  await expect(question.getByRole('status')).toContainText(/Correct|Not quite/);
  await expect(option).toBeChecked();
});

test('checks a number that was entered before its question hydrated', async ({ page }) => {
  const release = await openWithoutScripts(page, '/r4-05/');
  const question = page.locator('[data-predict]:has([type=text])').first();
  const field = question.getByRole('textbox');
  await field.fill('777');
  await field.press('Enter');
  release();
  await expect(question.getByRole('status')).toContainText('Not quite');
  await expect(field).toHaveValue('777');
  await expect(field).toBeFocused();
});

test('repeats an early move in a question that asks for an order', async ({ page }) => {
  const release = await openWithoutScripts(page, '/production/starvation/');
  const items = page.locator('[data-predict]:has(ol)').first().getByRole('listitem');
  const first = await items.first().locator('code').innerText();
  await items
    .first()
    .getByRole('button', { name: `Move ${first} down` })
    .click();
  release();
  await expect(items.nth(1).locator('code')).toHaveText(first);
});

test('runs what was typed in the lab before it loaded', async ({ page }) => {
  const release = await openWithoutScripts(page, '/lab/');
  await page.locator('.lab-editor textarea').fill('console.log(6 * 7);');
  await pressDisabled(page.getByRole('button', { name: 'Run', exact: true }));
  release();
  await expect(page.locator('[data-lab-console]')).toContainText('42', { timeout: 30_000 });
});

test('keeps early typing, the cursor and a saved draft', async ({ page }) => {
  const lines = page.locator('.cm-line');
  let release = await openWithoutScripts(page, '/build/');
  await page.locator('.lab-editor textarea').click();
  await page.keyboard.press('Control+Home');
  await page.keyboard.type('/* one');
  release();
  await expect(page.locator('.cm-content')).toBeFocused();
  await page.keyboard.type(' two */');
  await expect(lines.first()).toContainText('/* one two */');

  release = await openWithoutScripts(page, '/build/');
  await page.locator('.lab-editor textarea').click();
  await page.keyboard.type('@@');
  await pressDisabled(page.getByRole('button', { name: 'Check', exact: true }));
  release();
  await expect(lines.first()).toContainText('/* one two */');
  await expect(page.locator('main')).toContainText('SyntaxError', { timeout: 30_000 });
  await page.locator('.cm-content').press('Control+End');
  await expect(lines.last()).toHaveText('@@');
});

const buttonOf = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

/** Reloads the page and presses buttons early. Resolves once they have had their turn to be repeated. */
async function reloadAndPress(page: Page, ...names: string[]): Promise<void> {
  const release = await openWithoutScripts(page);
  for (const name of names) await pressDisabled(buttonOf(page, name).first());
  release();
  await expect(buttonOf(page, names.at(-1)!).first()).toHaveJSProperty('disabled', false);
  await page.waitForTimeout(500);
}

const STORED = storageOf('f111dcf4').localStorage;
/** Later entries overwrite earlier ones, so each page gets its newest session. */
const SESSIONS = readList('sessions');

/** The reader's drafts and sessions, without the times when they were saved, and the lessons they read. Runs in the page. */
function readSavedWork(): unknown {
  const drafts = Object.entries(localStorage).filter(([key]) => key.includes('draft'));
  return {
    drafts: drafts.map((item) => item.join().replace(/"savedAt":\d+/, '')).toSorted(),
    // The playground moves its session into the URL.
    sessions: ['workshop', 'playground', 'inspected'].map((key) =>
      (sessionStorage[key] ?? location.hash.slice(1)).replace(/.*\n(?:\d+ )?/, ''),
    ),
    read: localStorage['progress']?.match(/"read":true/g),
  };
}

for (const path of [
  '/',
  '/score/#level-3',
  '/score/#your-own',
  '/build/',
  '/lab/',
  '/playground/',
  '/inspect/',
  '/r4-06/',
  '/r4-03/zpopmin/',
  '/on-call/',
]) {
  test(`keeps the saved work on ${path} when every control is pressed early`, async ({ page }) => {
    // A session is only restored after a reload. The first visit gets an empty page, because Playwright can count a
    // request that the reload interrupts as pending for ever, and the network would then never be idle.
    await page.route('**', (route) => route.fulfill({ contentType: 'text/html', body: '' }), { times: 1 });
    await page.goto(path);
    await page.addInitScript(
      ({ stored, sessions }) => {
        if (window !== top || location.pathname.endsWith('.svg')) return;
        Object.assign(localStorage, stored);
        for (const { key, text } of sessions) sessionStorage.setItem(key, `${location.href}\n${text}`);
      },
      { stored: STORED, sessions: SESSIONS },
    );
    const release = await openWithoutScripts(page);
    const before = await page.evaluate(readSavedWork);
    const presses = await page.locator('main :disabled').evaluateAll((controls) => {
      for (const control of controls)
        for (const type of ['pointerdown', 'pointerup'])
          control.dispatchEvent(new PointerEvent(type, { bubbles: true }));
      return controls.filter((control) => control.hasAttribute('data-early-press')).length;
    });
    release();
    await page.waitForLoadState('networkidle');
    // Presses are repeated 50 ms apart, and a page saves what is pending as it closes.
    await page.waitForTimeout(1000 + 50 * presses);
    await page.evaluate(() => dispatchEvent(new Event('pagehide')));
    expect(await page.evaluate(readSavedWork)).toEqual(before);
  });
}

test('repeats an early press on the workshop’s Hint, but not on the buttons that change its queue', async ({
  page,
}) => {
  await page.goto('/r4-06/');
  await page.addInitScript(() =>
    addEventListener('click', ({ target }) => (document.title += `[${(target as Element).textContent}]`), true),
  );
  // Hint changes its name when it is pressed, so it must not be the button that is waited for.
  await reloadAndPress(page, 'Hint', 'Add job', 'Reset', 'Restart task');
  await expect(page).toHaveTitle(/^[^[]*\[Hint\]$/);
});

test('opens a sample that was pressed early only if the inspector is empty', async ({ page }) => {
  const field = page.getByRole('textbox', { name: /^Paste the output/ });
  await page.goto('/inspect/');
  await reloadAndPress(page, 'One score');
  await expect(field).toHaveValue(/^\d+$/);
  await field.fill('mine');
  await reloadAndPress(page, 'Clear', 'One score');
  await expect(field).toHaveValue('mine');
});

test('focuses a field whose separate label was pressed early', async ({ page }) => {
  const release = await openWithoutScripts(page, '/inspect/');
  await page.getByText('Paste the output from your queue').click({ force: true });
  release();
  await expect(page.getByRole('textbox', { name: /^Paste the output/ })).toBeFocused();
});

for (const moment of ['before', 'after']) {
  test(`runs a slow example if Run was pressed ${moment} hydration`, async ({ page }) => {
    const release = await openWithoutScripts(page, '/lab/?example=fifo-within-a-priority');
    let sendExample!: () => void;
    const sent = new Promise<void>((resolve) => (sendExample = resolve));
    await page.route(/_astro\/example-files/, (route) => sent.then(() => route.continue()));
    if (moment === 'before') await pressDisabled(buttonOf(page, 'Run'));
    release();
    await page.getByRole('textbox', { name: /^Code of/ }).waitFor();
    if (moment === 'after') await pressDisabled(buttonOf(page, 'Run'));
    sendExample();
    await expect(page.locator('[data-lab-state]')).not.toHaveAttribute('data-lab-state', 'idle');
    await expect(page.getByRole('tab')).toContainText('fifo-within-a-priority');
  });
}
