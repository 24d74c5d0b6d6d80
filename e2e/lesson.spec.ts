/** What a lesson holds beside its figures: blocks that run, predictions, terms, real code. */
import type { Locator, Page } from '@playwright/test';
import { solve } from '#lesson/quiz/question.ts';
import { QUESTIONS, type QuestionName } from '#lesson/questions/index.ts';
import { expect, wake } from './fixtures.ts';
import { test } from './one-tab.ts';
import { moveTo } from './reading.ts';

const FIFO = '/r4-03/fifo-within-a-tier/';

async function openBlock(page: Page, address: string): Promise<Locator> {
  await page.goto(address);
  const block = page.locator('.redis-block').first();
  await wake(block);
  return block;
}

async function openPrediction(page: Page, address: string, name: QuestionName): Promise<Locator> {
  await page.goto(address);
  const prediction = page.locator(`[data-predict="${name}"]`);
  await wake(prediction);
  return prediction;
}

test.describe('a block of commands', () => {
  test('is edited and run in place by keyboard alone, and reset', async ({ page }) => {
    const block = await openBlock(page, FIFO);
    const output = block.locator('output');
    const original = await output.innerText();
    await block.getByRole('button', { name: 'Edit and run' }).press('Enter');
    const editor = block.getByLabel('Commands, one per line');
    await expect(editor).toBeFocused();

    await editor.fill('ZADD z 9007199254740993 "\\xff"\nZRANGE z 0 -1 WITHSCORES\nZADD z one a\nGET "a');
    await editor.press('Control+Enter');
    await expect(output).toContainText('1) "\\xff"\n2) "9007199254740992"');
    await expect(output).toContainText('(error) ERR value is not a valid float');
    await expect(output).toContainText('a closing quote is missing');

    await page.keyboard.press('Tab');
    await expect(block.getByRole('button', { name: 'Run', exact: true })).toBeFocused();
    await block.getByRole('button', { name: 'Reset' }).press('Enter');
    expect(await output.innerText()).toBe(original);
  });

  test('starts from an empty Redis at each run', async ({ page }) => {
    const block = await openBlock(page, FIFO);
    await block.getByRole('button', { name: 'Edit and run' }).click();
    await block.getByLabel('Commands, one per line').fill('INCR n');
    for (const run of [1, 2]) {
      await test.step(`run ${run}`, () => block.getByRole('button', { name: 'Run', exact: true }).click());
      await expect(block.locator('output')).toHaveText(/INCR n\s+\(integer\) 1\s*$/);
    }
  });

  test('takes an endless paste', async ({ page }) => {
    const block = await openBlock(page, FIFO);
    await block.getByRole('button', { name: 'Edit and run' }).click();
    const editor = block.getByLabel('Commands, one per line');
    await page.evaluate((text) => navigator.clipboard.writeText(text), 'PING\n'.repeat(100_000));
    await editor.press('Control+A');
    await editor.press('Control+V');
    await expect(block.getByText('You have reached the limit')).toBeVisible();
    await editor.press('Control+Enter');
    await expect(block.locator('output')).toContainText('Stopped here: the output is longer than 1000 lines.');
  });
});

test('a cron pattern has the runs that the build found, until another one is asked for: then cron-parser comes', async ({
  page,
}) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await page.goto('/r4-02/cron-or-interval/#common-cron-pattern-mistakes');
  const block = page.locator('.cron-block').first();
  const pattern = block.getByLabel('pattern');
  await block.scrollIntoViewIfNeeded();
  await expect(pattern).toBeEnabled();
  const found = await block.locator('output').innerText();
  expect(found).toContain('Sun 2026-03-29 03:30   01:30 UTC');
  expect(fetched.filter((url) => url.includes('cron-runs'))).toEqual([]);

  await pattern.fill('0 9 * * 0');
  await expect(block.locator('output')).toContainText('Sun 2026-04-05 09:00   07:00 UTC');
  await block.getByLabel('tz').fill('Asia/Kolkata');
  await expect(block.locator('output')).toContainText('Sun 2026-04-05 09:00   03:30 UTC');
  await pattern.fill('0 25 * * *');
  await expect(block.locator('output')).toHaveText(/^Invalid schedule: .*25.*\.$/);
  await pattern.fill('30 2 * * *');
  await block.getByLabel('tz').fill('Europe/Berlin');
  await expect(block.locator('output')).toHaveText(found);
});

test.describe('a prediction', () => {
  test('marks the right option after a wrong answer, and allows another try', async ({ page }) => {
    const prediction = await openPrediction(page, FIFO, 'counter-on-off');
    const { answer } = solve(QUESTIONS['counter-on-off'](1));
    await page.evaluate(() => {
      const heard: unknown[] = [];
      Object.assign(window, { heard });
      document.addEventListener('predict', (event) => heard.push((event as CustomEvent).detail));
    });
    const check = prediction.getByRole('button', { name: 'Check' });
    const status = prediction.getByRole('status');

    await check.click();
    await expect(status).toHaveText('Choose an answer first.');

    await prediction
      .getByRole('radio')
      .and(prediction.locator(`:not(label:has-text("${answer[0]}") input)`))
      .first()
      .check();
    await check.click();
    await expect(status).toContainText('Not quite.');
    await expect(status).toContainText(`The answer is ${answer[0]}.`);
    await expect(prediction.locator('label[data-correct="true"]')).toHaveText(answer[0]);
    const transcript = prediction.locator('details pre');
    await expect(transcript).toBeHidden();
    await prediction.getByText('Show the commands').click();
    await expect(transcript).toContainText(`1) "${answer[0]}"`);

    await prediction.getByRole('radio', { name: answer[0]! }).check();
    await expect(status).toBeEmpty();
    await check.click();
    await expect(status).toContainText('Correct.');
    expect(await page.evaluate(() => (window as unknown as { heard: unknown[] }).heard)).toEqual([
      { question: 'counter-on-off', right: false },
      { question: 'counter-on-off', right: true },
    ]);
  });

  test('typed is judged as a number', async ({ page }) => {
    const prediction = await openPrediction(page, '/r4-03/zpopmin/', 'counter-after-empty');
    const { answer } = solve(QUESTIONS['counter-after-empty'](1));
    const input = prediction.getByRole('textbox', { name: 'Arrival number' });
    const status = prediction.getByRole('status');
    await input.fill('many');
    await input.press('Enter');
    await expect(status).toHaveText('Type a whole number first.');
    await input.fill(`0x${Number(answer[0]).toString(16)}`);
    await input.press('Enter');
    await expect(status).toContainText('Correct.');
  });

  test('is put in order by keyboard, each move spoken', async ({ page }) => {
    const prediction = await openPrediction(page, FIFO, 'equal-scores');
    const { answer } = solve(QUESTIONS['equal-scores'](1));
    await prediction.getByRole('button', { name: 'Check' }).click();
    await expect(prediction).toContainText('Not quite.');
    for (const [place, item] of answer.entries()) await moveTo(prediction, item, place);
    await prediction
      .getByRole('button', { name: /^Move .* down$/ })
      .last()
      .press('Enter');
    await expect(prediction.getByRole('status').first()).toHaveText(`${answer.at(-1)} is already at the bottom.`);
    await prediction.getByRole('button', { name: 'Check' }).press('Enter');
    await expect(prediction).toContainText('Correct.');
  });

  test('gives another of its kind, and goes there', async ({ page }) => {
    const prediction = await openPrediction(page, FIFO, 'counter-on-off');
    const first = await prediction.locator('.predict-prompt').innerText();
    await prediction.getByRole('radio').first().check();
    await prediction.getByRole('button', { name: 'Try another' }).press('Enter');
    await expect(prediction.locator('.predict-prompt')).toBeFocused();
    expect(await prediction.locator('.predict-prompt').innerText()).not.toBe(first);
    await expect(prediction.getByRole('radio', { checked: true })).toHaveCount(0);
    const { answer } = solve(QUESTIONS['counter-on-off'](2));
    await prediction.getByRole('radio', { name: answer[0]! }).check();
    await prediction.getByRole('button', { name: 'Check' }).click();
    await expect(prediction).toContainText('Correct.');
  });
});

test('a term says what it means, and closes with Escape', async ({ page }) => {
  await page.goto(FIFO);
  const term = page.getByRole('button', { name: 'tier', exact: true });
  const meaning = page.locator('#term-tier');
  await expect(meaning).toBeHidden();
  await term.press('Enter');
  await expect(meaning).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(meaning).toBeHidden();
  await expect(term).toBeFocused();
});

test('the glossary and the sources name the pages that use them', async ({ page }) => {
  await page.goto('/glossary/#tier');
  await expect(page.locator('#tier').getByRole('link', { name: 'FIFO within a tier' })).toHaveAttribute('href', FIFO);
  await page.goto('/sources/');
  await expect(page.locator('#redis-incr').getByRole('link', { name: 'FIFO within a tier' })).toHaveAttribute(
    'href',
    FIFO,
  );
});

test('real code says where it stands', async ({ page }) => {
  await page.goto(FIFO);
  const excerpt = page.locator('.real-code').first();
  await expect(excerpt).toContainText(
    /includes\/getPriorityScore\.lua, lines \d+–\d+, part of addPrioritizedJob-9\. bullmq \d+\.\d+\.\d+/,
  );
  await expect(excerpt).toContainText('rcall("INCR", priorityCounterKey)');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('blocks have their replies, predictions their answer, and nothing pretends to work', async ({ page }) => {
    await page.goto(FIFO);
    await expect(page.locator('.redis-block').first().locator('output')).toContainText('1) "zeta"');
    await expect(page.getByRole('button', { name: 'Edit and run' }).first()).toBeDisabled();
    const prediction = page.locator('[data-predict="counter-on-off"]');
    await expect(prediction.getByRole('button', { name: 'Check' })).toBeDisabled();
    await prediction.locator('summary').click();
    const { answer } = solve(QUESTIONS['counter-on-off'](1));
    await expect(prediction.locator('details')).toContainText(`The answer is ${answer[0]}.`);
  });
});

test('a full stop after a term stays on its line', async ({ page }) => {
  await page.goto('/r4-04/');
  for (let width = 320; width < 640; width += 9) {
    await page.setViewportSize({ width, height: 800 });
    const apart = await page.locator('.term').evaluateAll((terms) =>
      terms.flatMap((term) => {
        const after = term.nextElementSibling!.nextSibling;
        if (after?.nodeType !== Node.TEXT_NODE || !/^[.,:;]/.test(after.textContent!)) return [];
        const mark = document.createRange();
        mark.setStart(after, 0);
        mark.setEnd(after, 1);
        return mark.getBoundingClientRect().top > term.getBoundingClientRect().bottom ? [term.textContent] : [];
      }),
    );
    expect(apart, `at ${width} px`).toEqual([]);
  }
});
