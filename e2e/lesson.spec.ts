/** What a lesson holds beside its figures: blocks that run, predictions, terms, real code. */
import type { Locator, Page } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { pose, type Posed } from '#course/lesson/quiz/posed.ts';
import type { QuestionName } from '#course/lesson/questions/index.ts';
import { questionsOn } from '#site/build/course-files.ts';
import { LESSONS } from '#site/course-map.ts';
import { expect, test, wake } from './fixtures.ts';
import { answerRightly, answerWrongly, moveTo, posedIn } from './reading.ts';

const FIFO = '/r4-03/fifo-within-a-tier/';

async function openBlock(page: Page, address: string): Promise<Locator> {
  await page.goto(address);
  const block = page.locator('.redis-block').first();
  await wake(block);
  return block;
}

/** Opens the first question in the main line of a lesson that suits a test, so that lessons can change their questions. */
async function findQuestion(page: Page, suits: (posed: Posed) => boolean): Promise<Locator> {
  for (const lesson of LESSONS) {
    const mdx = readFileSync(lesson.file, 'utf8');
    for (const name of questionsOn(lesson, { skipDeeper: true })) {
      const seed = Number(new RegExp(String.raw`question="${name}"\s+seed=\{(\d+)`).exec(mdx)?.[1] ?? 1);
      if (!suits(pose(name as QuestionName, seed))) continue;
      await page.goto(lesson.url);
      const prediction = page.locator(`[data-predict="${name}"]`);
      await expect(prediction).toHaveAttribute('data-seed', String(seed));
      return prediction;
    }
  }
  throw new Error('No lesson asks a question that suits this test.');
}

async function openQuestion(page: Page, suits: (posed: Posed) => boolean): Promise<Posed & { prediction: Locator }> {
  const prediction = await findQuestion(page, suits);
  await wake(prediction);
  return { ...(await posedIn(prediction)), prediction };
}

const isGeneratedPick = ({ asked, evidence }: Posed): boolean =>
  asked.kind === 'pick' && !asked.isProse && evidence.length > 0;
/** Text as it is displayed, without the marks around code. */
const shown = (text: string): string => text.replaceAll('`', '');

test('wrapped code hangs under its indent, keeps an option whole and is selected as it was written', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('/r4-03/');
  const line = page.locator('.ec-line', { hasText: "queue.add('report'" }).first();
  const [call, options] = [line.getByText("queue.add('report',"), line.getByText('{ priority: 2 });')];
  expect(await options.evaluate((part) => new Set([...part.getClientRects()].map(({ y }) => y)).size)).toBe(1);
  const [first, second] = [await call.boundingBox(), await options.boundingBox()];
  expect(second.y).toBeGreaterThan(first.y);
  expect(second.x).toBeGreaterThan((await line.boundingBox()).x + 20);

  await page.getByText('Show the whole file').click();
  const selected = await page.locator('[data-program]').evaluate((pre) => {
    getSelection().selectAllChildren(pre);
    return [getSelection().toString().trimEnd(), pre.textContent.trimEnd()];
  });
  expect(selected[0]).toBe(selected[1]);
});

test.describe('a block of commands', () => {
  test('is edited and run in place by keyboard alone, and reset', async ({ page }) => {
    const block = await openBlock(page, FIFO);
    const output = block.locator('[aria-live]');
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

  test('restores each edit that Reset replaced', async ({ page }) => {
    const block = await openBlock(page, FIFO);
    await block.getByRole('button', { name: 'Edit and run' }).click();
    const editor = block.getByLabel('Commands, one per line');
    const restore = block.getByRole('button', { name: 'Restore text' });
    await expect(restore).toBeDisabled();
    for (const text of ['ECHO first', 'ECHO second']) {
      await editor.fill(text);
      await block.getByRole('button', { name: 'Reset' }).dblclick();
    }
    for (const text of ['ECHO second', 'ECHO first', 'ECHO second']) {
      await restore.press('Enter');
      await expect(editor).toHaveValue(text);
      await expect(block.locator('[aria-live]')).toContainText(text);
      await expect(restore).toBeFocused();
    }
  });

  test('says when the replies belong to earlier commands', async ({ page }) => {
    const block = await openBlock(page, FIFO);
    const note = block.getByText('Your code has changed since this run.');
    await block.getByRole('button', { name: 'Edit and run' }).click();
    await block.getByLabel('Commands, one per line').fill('ECHO mine');
    await expect(note).toBeVisible();
    await block.getByRole('button', { name: 'Run', exact: true }).click();
    await expect(note).toHaveCount(0);
  });

  test('undoes typing and then Reset with Ctrl+Z, without mixing the texts', async ({ page }) => {
    const block = await openBlock(page, FIFO);
    await block.getByRole('button', { name: 'Edit and run' }).click();
    const editor = block.getByLabel('Commands, one per line');
    const starter = await editor.inputValue();
    const reset = block.getByRole('button', { name: 'Reset' });
    await editor.press('Control+A');
    await editor.pressSequentially('ECHO mine');
    await reset.click();
    await editor.press('?');
    for (const text of [starter, 'ECHO mine', 'ECHO mine']) {
      await editor.press('Control+z');
      await expect(editor).toHaveValue(text);
    }
    await editor.press('Control+Shift+Z');
    await expect(editor).toHaveValue('ECHO mine');

    await editor.pressSequentially('!');
    const edited = await editor.inputValue();
    await reset.click();
    await reset.press('Control+z');
    await expect(editor).toHaveValue(edited);
  });

  test('starts from an empty Redis at each run', async ({ page }) => {
    const block = await openBlock(page, FIFO);
    await block.getByRole('button', { name: 'Edit and run' }).click();
    await block.getByLabel('Commands, one per line').fill('INCR n');
    for (const run of [1, 2]) {
      await test.step(`run ${run}`, () => block.getByRole('button', { name: 'Run', exact: true }).click());
      await expect(block.locator('[aria-live]')).toHaveText(/INCR n\s+\(integer\) 1\s*$/);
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
    await expect(block.locator('[aria-live]')).toContainText('Stopped here: the output is longer than 1000 lines.');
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
  const found = await block.locator('[aria-live]').innerText();
  expect(found).toContain('Sun 2026-03-29 03:30   01:30 UTC');
  expect(fetched.filter((url) => url.includes('cron-runs'))).toEqual([]);

  await pattern.fill('0 9 * * 0');
  await expect(block.locator('[aria-live]')).toContainText('Sun 2026-04-05 09:00   07:00 UTC');
  await block.getByLabel('tz').fill('Asia/Kolkata');
  await expect(block.locator('[aria-live]')).toContainText('Sun 2026-04-05 09:00   03:30 UTC');
  await pattern.fill('0 25 * * *');
  await expect(block.locator('[aria-live]')).toHaveText(/^Invalid schedule: .*25.*\.$/);
  await pattern.fill('30 2 * * *');
  await block.getByLabel('tz').fill('Europe/Berlin');
  await expect(block.locator('[aria-live]')).toHaveText(found);
});

test.describe('a prediction', () => {
  test(
    'marks the right option after a wrong answer, and shows the commands that prove it',
    { tag: '@quick' },
    async ({ page }) => {
      const { prediction, answer, evidence } = await openQuestion(page, isGeneratedPick);
      const status = prediction.getByRole('status');
      await prediction.getByRole('button', { name: 'Check' }).click();
      await expect(status).toHaveText('Choose an answer first.');

      await answerWrongly(prediction);
      await expect(status).toContainText(`The answer is ${answer[0]}.`);
      await expect(prediction.locator('label[data-correct="true"]')).toHaveText(answer[0]!);
      const transcript = prediction.locator('details pre');
      await expect(transcript).toBeHidden();
      await prediction.getByText('Show the commands').click();
      await expect(transcript).toBeVisible();
      await expect(transcript).toContainText(evidence.at(-1)!.command);

      await prediction.locator('label[data-correct="true"]').click();
      await expect(status).toBeEmpty();
    },
  );

  test('gives no credit for copying the revealed answer, but does for a new variant', async ({ page }) => {
    const { prediction } = await openQuestion(page, isGeneratedPick);
    const credited = (): Promise<string[]> =>
      page.evaluate(() => JSON.parse(localStorage['progress'] ?? '{}').pages?.[location.pathname]?.right ?? []);
    const [name, seed] = [await prediction.getAttribute('data-predict'), await prediction.getAttribute('data-seed')];
    await answerWrongly(prediction);
    await answerRightly(prediction);
    expect(await credited()).toEqual([]);

    await prediction.getByRole('button', { name: 'Try another' }).press('Enter');
    await expect(prediction).toHaveAttribute('data-seed', String(Number(seed) + 1));
    await expect(prediction.locator('.predict-prompt')).toBeFocused();
    await expect(prediction.getByRole('radio', { checked: true })).toHaveCount(0);
    await answerRightly(prediction);
    expect(await credited()).toEqual([name]);
  });

  test('that asks for a reason addresses the wrong option that was chosen', async ({ page }) => {
    const { prediction, asked } = await openQuestion(
      page,
      (posed) => posed.asked.kind === 'pick' && posed.asked.isProse === true,
    );
    const chosen = await answerWrongly(prediction);
    const all: Readonly<Record<string, string>> = (asked.kind === 'pick' && asked.feedback) || {};
    const { [chosen]: feedback, ...others } = all;
    await expect(prediction.getByRole('status')).toContainText(shown(feedback!));
    for (const other of Object.values(others)) await expect(prediction).not.toContainText(shown(other));
  });

  test('holds back commands that give the answer away until it is checked', async ({ page }) => {
    const { prediction, given } = await openQuestion(
      page,
      (posed) => posed.asked.hidesGiven === true && posed.given.length > 0,
    );
    await expect(prediction).not.toContainText(given[0]!.command);
    await answerRightly(prediction);
    await prediction.getByText('Show the commands').click();
    for (const { command } of given) await expect(prediction).toContainText(command, { useInnerText: true });
  });

  test('typed is judged as a number', async ({ page }) => {
    const { prediction, answer } = await openQuestion(
      page,
      (posed) => posed.asked.kind === 'number' && /^\d+$/.test(posed.answer[0]!),
    );
    const input = prediction.getByRole('textbox');
    const status = prediction.getByRole('status');
    await input.fill('many');
    await input.press('Enter');
    await expect(status).toHaveText('Type a whole number first.');
    await input.fill(`0x${Number(answer[0]).toString(16)}`);
    await input.press('Enter');
    await expect(status).toContainText('Correct.');
  });

  test('is put in order by keyboard, each move spoken', async ({ page }) => {
    const { prediction, answer } = await openQuestion(page, ({ asked }) => asked.kind === 'order');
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

test('labels an excerpt with its file, lines and version', async ({ page }) => {
  await page.goto('/r4-02/start-to-start/#what-bullmqs-script-does');
  const excerpt = page.locator('.real-code').first();
  await expect(excerpt).toContainText(
    /includes\/getJobSchedulerEveryNextMillis\.lua, lines \d+–\d+, part of updateJobScheduler-12\. bullmq \d+\.\d+\.\d+/,
  );
  await expect(excerpt).toContainText('local function getJobSchedulerEveryNextMillis(');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('blocks have their replies, predictions their answer, and nothing pretends to work', async ({ page }) => {
    await page.goto(FIFO);
    await expect(page.locator('.redis-block').first().locator('[aria-live]')).toContainText('1) "zeta"');
    await expect(page.getByRole('button', { name: 'Edit and run' }).first()).toBeDisabled();
    const prediction = await findQuestion(page, isGeneratedPick);
    await expect(prediction.getByRole('button')).toHaveCount(0);
    await prediction.locator('summary').click();
    const { answer } = await posedIn(prediction);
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

test('the picture of two sets shows which job a worker gets at each time', async ({ page }) => {
  await page.goto('/r4-03/');
  await expect(page.getByRole('img', { name: 'If a worker first asks' }).locator('.two-sets-case')).toHaveText([
    /9:02.*delayed.*reset due 9:05.*ready.*backup priority 5.*it gets backup/,
    /9:06.*delayed.*empty.*ready.*reset priority 1.*backup priority 5.*it gets reset/,
  ]);
});
