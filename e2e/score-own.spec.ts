/** The “Check your own” tab of `/score/`. */
import type { Locator, Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

const fieldOf = (page: Page): Locator => page.getByRole('textbox', { name: 'score' });
const resultOf = (page: Page, result: string): Locator => page.locator(`[data-score-result="${result}"]`);
const partOf = (page: Page, name: RegExp): Locator => page.locator('figcaption').getByRole('link', { name });

async function setTopPriority(page: Page, top: string, name = 'priority'): Promise<void> {
  await partOf(page, new RegExp(`for ${name}`)).click();
  await page
    .getByRole('dialog', { name: `Values of ${name}` })
    .getByRole('textbox', { name: 'To', exact: true })
    .fill(top);
  await page.keyboard.press('Escape');
}

/** Edits the formula, by replacing everything after its first word. `fill` would replace the whole line. */
async function editAfterFirstWord(page: Page, rest: string): Promise<void> {
  await fieldOf(page).focus();
  await fieldOf(page).evaluate((field) => field.setSelectionRange(field.value.search(/\W/), field.value.length));
  await page.keyboard.insertText(rest);
}

test.beforeEach(async ({ page }) => {
  await page.goto('/score/#your-own');
  await expect(resultOf(page, 'solved')).toContainText('None found');
});

test('offers to make a contest’s end time a constant, and then passes the formula', async ({ page }) => {
  await fieldOf(page).fill('coins * 1e9 + (roundEndTime - Math.floor(Date.now() / 1000))');
  await expect(resultOf(page, 'failed')).toContainText('Is roundEndTime the same for every job?');
  await page.getByRole('button', { name: 'Make it a constant' }).click();
  await page.getByRole('textbox', { name: 'Value of roundEndTime' }).fill('1800000000');
  await expect(resultOf(page, 'solved')).toContainText('None found');
});

test('says that a due time or a delay with a priority needs two sets, whether the search passes or fails', async ({
  page,
}) => {
  const link = page.getByRole('link', { name: 'you need two sets' });
  await expect(link).toBeHidden();
  await fieldOf(page).fill('priority * 1e13 + dueAt');
  await expect(page.getByText('If dueAt is meant to make jobs wait')).toBeVisible();
  await expect(resultOf(page, 'solved')).toContainText('None found');
  await fieldOf(page).fill('priority * 1e12 + Date.now() + delayMs');
  await expect(page.getByText('If delayMs is meant to make jobs wait')).toBeVisible();
  await expect(resultOf(page, 'solved')).toContainText('None found');
  await fieldOf(page).fill('runAt - priority * 600000');
  await expect(page.getByText('If runAt is meant to make jobs wait')).toBeVisible();
  await expect(resultOf(page, 'failed')).toContainText('ageing');
  await link.click();
  await expect(page.getByRole('heading', { name: 'A due time and a priority need two sets' })).toBeInViewport();
});

test('finds rounding in a wider range, remembers the range and offers a fix', async ({ page }) => {
  await expect(page.getByText('timestamp can still tie')).toBeVisible();
  await setTopPriority(page, '1000');
  await expect(partOf(page, /^1 to 1,000 for priority$/)).toBeFocused();
  await expect(resultOf(page, 'failed')).toContainText('round');
  // Contrast can't be measured while a label is fading in.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.reload();
  await expect(page.locator('[data-stage]')).toContainText('priority 901');
  await expect(page.getByRole('button', { name: 'Use this formula' })).toBeHidden();
  await partOf(page, /^lowest priority/).click();
  await expectNoAxeViolations(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Confirm' }).click();
  await page.getByRole('button', { name: 'Use this formula' }).click();
  await expect(fieldOf(page)).toHaveValue('priority * 1e12 + now');
  await expect(resultOf(page, 'solved')).toBeVisible();
});

test('keeps a suggestion’s unit as a guess, until the formula is edited', async ({ page }) => {
  await fieldOf(page).fill('points * 1e10 + (9999999999 - timestamp)');
  await page.getByRole('button', { name: 'Confirm the order' }).click();
  await page.getByRole('button', { name: 'Use this formula' }).click();
  await setTopPriority(page, '5000', 'points');
  await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain(':5000');
  await page.reload();
  await expect(resultOf(page, 'solved')).toContainText('if timestamp is in milliseconds');
  await expect(partOf(page, /^seconds for timestamp \(guessed\)$/)).toBeVisible();
  await editAfterFirstWord(page, ' * 1e9 + (9999999999999 - timestamp)');
  await expect(resultOf(page, 'failed')).toContainText('timestamp spills into points');
});

test('a formula that replaces the whole line starts from fresh guesses, and the earlier one is kept', async ({
  page,
}) => {
  const first = 'priority * 1e13 + Date.now()';
  const confirmed = [partOf(page, /^lowest priority[^(]*$/), partOf(page, /^1 to 77 for priority$/)];
  await fieldOf(page).fill(first);
  await partOf(page, /^lowest priority/).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Confirm' }).click();
  await setTopPriority(page, '77');
  await editAfterFirstWord(page, ' * 1e13 + Date.now() ');
  await page.keyboard.press('Backspace');
  for (const part of confirmed) await expect(part).toBeVisible();

  for (const text of ['level * 1e12 - Date.now()', 'Date.now() + delay', 'priority * 1e13 - Date.now()']) {
    await page.evaluate((formula) => navigator.clipboard.writeText(formula), text);
    await fieldOf(page).selectText();
    await page.keyboard.press('ControlOrMeta+V');
    await expect(fieldOf(page)).toHaveValue(text);
    await expect(resultOf(page, 'solved')).toBeVisible();
    for (const part of confirmed) await expect(part).toHaveCount(0);
    await page.keyboard.press('ControlOrMeta+Z');
    await expect(fieldOf(page)).toHaveValue(first);
    for (const part of confirmed) await expect(part).toBeVisible();
  }

  await fieldOf(page).selectText();
  await page.keyboard.type('Date.now() + delay');
  await expect(resultOf(page, 'solved')).toBeVisible();
  await page.reload();
  await page.getByRole('combobox', { name: 'Your versions' }).selectOption({ index: 1 });
  await expect(fieldOf(page)).toHaveValue(first);
  for (const part of confirmed) await expect(part).toBeVisible();
});

test('undo and redo give each pasted formula its own settings, in the draft and the link too', async ({ page }) => {
  const texts = ['priority * 1e13 + Date.now()', 'priority * 1e13 - Date.now()', 'level * 1e12 - Date.now()'] as const;
  async function copyLink(): Promise<string> {
    await page.getByRole('button', { name: /^Copy link|^Copied/ }).click();
    return page.evaluate(() => navigator.clipboard.readText());
  }
  const links: string[] = [];
  for (const text of texts) {
    await page.evaluate((formula) => navigator.clipboard.writeText(formula), text);
    await fieldOf(page).selectText();
    await page.keyboard.press('ControlOrMeta+V');
    await expect(fieldOf(page)).toHaveValue(text);
    if (text === texts[0]) {
      await partOf(page, /^lowest priority/).click();
      await page.getByRole('dialog').getByRole('button', { name: 'Confirm' }).click();
    }
    links.push(await copyLink());
  }
  for (const [keys, index] of [
    ['Z', 1],
    ['Z', 0],
    ['Shift+Z', 1],
    ['Shift+Z', 2],
    ['Z', 1],
    ['Z', 0],
    ['Shift+Z', 1],
  ] as const) {
    await fieldOf(page).press(`ControlOrMeta+${keys}`);
    await expect(fieldOf(page)).toHaveValue(texts[index]);
    await expect(resultOf(page, 'solved')).toBeVisible();
    expect(await copyLink()).toBe(links[index]);
  }
  await page.reload();
  await expect(resultOf(page, 'solved')).toBeVisible();
  expect(await copyLink()).toBe(links[1]);
});

test('guesses that a condition is 0 or 1, except in a released link', async ({ page }) => {
  const text = '(isPremium ? 0 : 1) * 1e13 + Date.now()';
  await fieldOf(page).fill(text);
  await page.reload();
  await expect(partOf(page, /^0 to 1 for isPremium \(guessed\)$/)).toBeVisible();
  await expect(resultOf(page, 'solved')).toBeVisible();
  const released = JSON.stringify({ text, settings: { choices: [] } });
  const escaped = released.replaceAll(/[^a-z\d]/gi, (character) => `_${character.codePointAt(0)!.toString(16)}`);
  await page.goto(`/score/#3.your-own.${escaped}._end`);
  await expect(partOf(page, /^0 to 1,000 for isPremium \(guessed\)$/)).toBeVisible();
  await expect(resultOf(page, 'failed')).toBeVisible();
});

test('gives a plain pass only after every guess is confirmed', async ({ page }) => {
  await expect(resultOf(page, 'solved')).toContainText(
    'in the guessed ranges. The order breaks if priority is above 900',
  );
  await expect(page.locator('[data-stage]')).not.toContainText('In order');
  for (const part of [/^lowest priority/, /for priority/, /^ms for now/]) {
    await partOf(page, part).press('Enter');
    await page.getByRole('dialog').getByRole('button', { name: 'Confirm' }).press('Enter');
  }
  await expect(partOf(page, /guessed/)).toHaveCount(0);
  await expect(resultOf(page, 'solved')).toContainText('None found. The search');
  await expect(page.locator('[data-stage]')).toContainText('In order');
});

test('takes nothing from an example, and asks for a pasted line’s constant', async ({ page }) => {
  await page.getByRole('button', { name: 'BullMQ' }).click();
  await expect(partOf(page, /1 to 1,000/)).toBeVisible();
  await fieldOf(page).fill('score := -float64(priority)*STEP + float64(time.Now().UnixMicro())');
  await expect(resultOf(page, 'invalid')).toContainText('What is the value of STEP?');
  await expect(partOf(page, /^highest priority \(guessed/)).toBeVisible();
  await expect(partOf(page, /^1 to 10 for/)).toBeVisible();
  await page.getByRole('textbox', { name: 'Value of STEP' }).pressSequentially('1e12');
  await expect(resultOf(page, 'failed')).toContainText('worth 11.6 days of waiting');
});

test('offers the formula’s own direction when the chosen one disagrees', async ({ page }) => {
  await partOf(page, /^lowest priority/).click();
  await page.getByRole('group', { name: 'Sort key 1' }).getByLabel('Direction').selectOption('Descending');
  await page.getByRole('button', { name: 'Close' }).click();
  await expect(resultOf(page, 'failed')).toContainText('should lower the score');
  await page.getByRole('button', { name: 'Check that order' }).click();
  await expect(resultOf(page, 'solved')).toBeVisible();
  await expect(fieldOf(page)).toHaveValue('priority * 1e13 + now');
});

test('keeps the question editable when a range leaves nothing to sort by', async ({ page }) => {
  await fieldOf(page).fill('priority');
  await setTopPriority(page, '1');
  await expect(resultOf(page, 'invalid')).toContainText('Widen a range');
  await setTopPriority(page, '5');
  await expect(resultOf(page, 'solved')).toBeVisible();
});

test('follows new variable names, and reproduces a pair in the playground', async ({ page }) => {
  await fieldOf(page).clear();
  await fieldOf(page).pressSequentially('tier * 1000 + seq');
  await expect(resultOf(page, 'failed')).toContainText('seq spills into tier');
  await page.getByRole('link', { name: 'Open in playground' }).click();
  await expect(page.locator('[data-member="zeta"][data-score="2002"]')).toBeAttached();
});

test('a link carries the settings, and a damaged one leaves the draft alone', async ({ page }) => {
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error('blocked'));
  });
  await setTopPriority(page, '950');
  await page.getByRole('button', { name: 'Copy link' }).click();
  const link = await page.getByLabel('Copy the text here').inputValue();
  await setTopPriority(page, '20');
  await page.goto(link);
  await expect(partOf(page, /1 to 950/)).toBeVisible();
  await page.goto(link.replace('whole', 'other'));
  await expect(page.getByRole('alert')).toContainText('its settings are damaged');
  await expect(partOf(page, /1 to 20 /)).toBeVisible();
});

test('a link leaves out a login and an earlier formula’s constant, and gives the same verdict', async ({
  page,
  browser,
}) => {
  const constant = page.getByRole('textbox', { name: 'Value of ACME_STEP' });
  await fieldOf(page).fill('priority * ACME_STEP + now');
  await constant.fill('987654');
  const recipient = await browser.newPage();
  for (const [rest, result] of [
    [' * 1e13 + now # see redis://admin:hunter2@db', 'solved'],
    [' = new Redis("redis://admin:hunter2@db")', 'invalid'],
  ] as const) {
    await editAfterFirstWord(page, rest);
    await expect(resultOf(page, result)).toBeVisible();
    await page.getByRole('button', { name: 'Copy link' }).click();
    const link = await page.evaluate(() => navigator.clipboard.readText());
    expect(link).not.toMatch(/ACME|987654|admin|hunter2/);
    await expect(fieldOf(page)).toHaveValue(`priority${rest}`);
    await recipient.goto(link);
    await expect(resultOf(recipient, result)).toHaveText((await resultOf(page, result).textContent())!);
  }
  await recipient.close();
  await editAfterFirstWord(page, ' * ACME_STEP + now');
  await expect(constant).toHaveValue('987654');
});

test('shows the order, the picture and the field together', async ({ page }) => {
  for (const size of [
    { width: 1366, height: 650 },
    { width: 390, height: 664 },
  ]) {
    await page.setViewportSize(size);
    for (const part of [page.locator('figcaption'), page.locator('[data-stage]'), fieldOf(page)])
      await expect(part).toBeInViewport({ ratio: 0.99 });
  }
});

test('a comment in a pasted formula doesn’t swallow the next line', async ({ page }) => {
  const code = 'const score = priority * 1e9 // tier first\n  + Date.now();';
  await page.evaluate((text) => navigator.clipboard.writeText(text), code);
  await fieldOf(page).selectText();
  await page.keyboard.press('ControlOrMeta+V');
  await expect(fieldOf(page)).toHaveValue('const score = priority * 1e9 + Date.now();');
  await expect(resultOf(page, 'failed')).toBeVisible();
  // A phone's keyboard inserts its clipboard without a paste event.
  await fieldOf(page).fill(code.replace('1e9', '1e13'));
  await expect(fieldOf(page)).toHaveValue('const score = priority * 1e13 + Date.now();');
});

test('suggests no replacement for ageing until the reader asks for strict priority', async ({ page }) => {
  await fieldOf(page).fill('Date.now() + priority * 30000');
  await expect(resultOf(page, 'failed')).toHaveText(/^One step of priority is worth 30 s of waiting\. That is ageing/);
  await partOf(page, /^lowest priority/).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Confirm' }).click();
  await expect(resultOf(page, 'failed')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Use this formula' })).toBeHidden();
  await page.getByRole('button', { name: 'I want strict priority' }).click();
  await page.getByRole('button', { name: 'Use this formula' }).click();
  await expect(fieldOf(page)).toHaveValue('priority * 1e12 + Date.now()');
});

test('keeps a refused range and its message, and leaves the range a guess', async ({ page }) => {
  await partOf(page, /for priority/).click();
  const top = page.getByRole('dialog').getByRole('textbox', { name: /^To/ });
  await top.selectText();
  await top.pressSequentially('2 00');
  await page.getByRole('button', { name: 'Confirm' }).click();
  await expect(top).toBeFocused();
  await expect(top).toHaveValue('2 00');
  await expect(top).toHaveAccessibleDescription(/Enter a whole number/);
  await expect(partOf(page, /^1 to 10 for priority \(guessed\)$/)).toBeVisible();
  await expect(resultOf(page, 'solved')).toContainText('above 900');
});

test('keeps the formula when its saved settings are damaged', async ({ page }) => {
  await fieldOf(page).fill('tier * 1e12 + now');
  await setTopPriority(page, '77', 'tier');
  await expect.poll(() => page.evaluate(() => Object.values(localStorage).join())).toContain(':77');
  await page.goto('/');
  await page.evaluate(() => {
    for (const [key, value] of Object.entries(localStorage)) localStorage.setItem(key, value.replace(':77', ':1e300'));
  });
  await page.goto('/score/#your-own');
  await expect(page.getByRole('alert')).toContainText('Your formula is unchanged');
  await expect(fieldOf(page)).toHaveValue('tier * 1e12 + now');
  await fieldOf(page).fill('tier * 1e13 + now');
  await page.reload();
  await expect(fieldOf(page)).toHaveValue('tier * 1e13 + now');
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('says why it suggests no formula for a condition', async ({ page }) => {
  await fieldOf(page).fill('(user.subscription ? 0 : 1) * 1e9 + Date.now()');
  await expect(page.getByText(/only uses user\.subscription in a condition.*NaN, so none is offered/)).toBeVisible();
  await expect(page.getByRole('button', { name: /Confirm the order|strict priority|Use this formula/ })).toHaveCount(0);
});
