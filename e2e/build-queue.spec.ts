import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

const solution = (step: string): string => readFileSync(`src/practice/build/steps/${step}/solution.js`, 'utf8');
const editorOf = (page: Page) => page.getByRole('textbox', { name: /^Code of queue/ });
const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).press('Enter');

async function type(page: Page, source: string): Promise<void> {
  await editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

const open = (page: Page, content: string | Buffer) =>
  page
    .getByLabel('Open a file')
    .setInputFiles({ name: 'mine.js', mimeType: 'text/javascript', buffer: Buffer.from(content) });

test(
  'on a small phone, a reader passes a step, watches a race, fixes it and gets credit',
  { tag: '@quick' },
  async ({ page }) => {
    // This journey takes most of the default minute even on an idle machine.
    test.slow();
    await page.setViewportSize({ width: 320, height: 640 });
    const result = page.getByRole('region', { name: 'Result' });
    const replay = result.getByRole('figure', { name: /^The (failing run|same run with your fix)$/ });
    const scene = result.getByRole('figure', { name: /^Your queue at work/ });
    await page.goto('/r4-01/');
    await page.getByRole('link', { name: 'step 1: Run a job later' }).click();
    await type(page, solution('run-later'));
    await page.keyboard.press('ControlOrMeta+Enter');
    await expect(result).toContainText('Step 1 passes.');
    await press(page, 'Next: Two workers');
    await expect(page.getByRole('heading', { name: 'Add a second worker' })).toBeFocused();

    await press(page, 'Check');
    // The scene arrives after the verdict, repeats its sentence and has a player of its own.
    await expect(scene).toContainText('Both workers got invoice.', { timeout: 30_000 });
    await expect(result.getByRole('status').getByText('Both workers got invoice.')).toBeInViewport();
    await expect(editorOf(page).locator('[data-note="Worker B got 0 here"]')).toContainText('zrem');
    const moment = replay.getByRole('slider', { name: 'Moment' });
    const diagram = replay.getByRole('group', { name: 'Sequence diagram' });
    await moment.press('Home');
    await expect(diagram.getByRole('listitem')).toHaveCount(1);
    await expect(replay.getByRole('group', { name: 'Your keys' })).toContainText('invoice');
    await diagram.getByText("add('invoice'").click();
    await expect(diagram.getByText(/^ZADD delayed/)).toBeVisible();
    await moment.press('ArrowRight');
    await moment.press('ArrowRight');
    await expect(editorOf(page).locator('[data-note="Worker A"]')).toContainText('zrangebyscore');
    await moment.press('End');
    await result.getByText('This run as text').click();
    await expect(result.getByText('Worker B sends ZREM delayed invoice and gets 0. (Line 8)')).toBeVisible();
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
    await expectNoAxeViolations(page);

    await type(page, solution('two-workers'));
    await press(page, 'Check');
    await expect(result).toContainText(/Step 2 passes.*all \d+ orders/);
    await expect(scene).toContainText('Each job went to exactly one worker.', { timeout: 30_000 });
    await press(page, 'Replay the failure that you fixed');
    await expect(replay.getByRole('button', { name: 'Pause' })).toBeVisible();
    await moment.press('End');
    await expect(diagram.getByRole('listitem').last()).toContainText('Worker B: take() → null');

    await page.goto('/build/');
    await expect(page.getByRole('heading', { name: 'Sleep until the next job' })).toBeVisible();
    await expect(editorOf(page)).toContainText('removed === 1');
    await page.goto('/');
    await expect(page.getByText('2 of 6 steps of Build a queue passed.')).toBeVisible();
  },
);

test('an opened file is checked through all steps, measured and downloaded', async ({ page }) => {
  test.slow();
  const passed = page.locator('[data-steps-passed]');
  await page.goto('/build/');
  await open(page, solution('sleep'));
  await press(page, 'Check all steps');
  await expect(passed).toHaveAttribute('data-steps-passed', '3', { timeout: 30_000 });
  await expect(page.getByRole('heading', { name: 'Let urgent jobs go first' })).toBeVisible();

  await open(page, solution('crashes'));
  await expect(passed).toHaveCount(0);
  await press(page, 'Check all steps');
  await expect(passed).toHaveAttribute('data-steps-passed', '6', { timeout: 60_000 });
  await press(page, 'See what you built');
  await expect(page.getByRole('row', { name: 'Round trips 3 3 3 3' })).toBeVisible({ timeout: 60_000 });
  await expectNoAxeViolations(page);
  const download = page.waitForEvent('download');
  await press(page, 'Download your queue');
  expect((await download).suggestedFilename()).toBe('queue.mjs');
});

const STALE_NOTE = 'Your code has changed since this check. Check it again.';

test('a pass goes when the code changes and returns when the change is undone, and its credit stays', async ({
  page,
}) => {
  const result = page.getByRole('region', { name: 'Result' });
  await page.goto('/build/');
  await open(page, solution('run-later'));
  await expect(editorOf(page)).toContainText('zrangebyscore');
  await press(page, 'Check');
  await expect(result).toContainText('Step 1 passes.', { timeout: 30_000 });

  await editorOf(page).press('}');
  await expect(result.getByRole('status')).toHaveText(STALE_NOTE);
  await expect(result.getByRole('img', { name: 'Passed:' })).toHaveCount(0);
  await expect(result.getByRole('button', { name: /^Next/ })).toHaveCount(0);
  await expect(result.getByRole('figure', { name: /^Your queue at work/ })).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^Run later ?, passed/ })).toBeVisible();
  await expectNoAxeViolations(page);

  await editorOf(page).press('ControlOrMeta+z');
  await expect(result).toContainText('Step 1 passes.');
});

test('after a check of all the steps, changed code keeps only the failure and the credit', async ({ page }) => {
  test.slow();
  const result = page.getByRole('region', { name: 'Result' });
  const credited = page.getByRole('navigation', { name: 'Steps' }).getByRole('button', { name: /passed$/ });
  await page.goto('/build/');
  await open(page, solution('run-later'));
  await expect(editorOf(page)).toContainText('zrangebyscore');
  await press(page, 'Check all steps');
  await expect(result).toContainText('Both workers got invoice.', { timeout: 30_000 });

  await open(page, solution('crashes'));
  await expect(result).toContainText(/Check it again.*your earlier code:.*Both workers got invoice/);
  await expect(result.getByRole('img', { name: 'Passed:' })).toHaveCount(0);
  await expect(credited).toHaveCount(1);
  await press(page, 'Check all steps');
  await expect(result).toContainText('All 6 steps pass', { timeout: 60_000 });

  await type(page, 'export {');
  await expect(result.getByRole('status')).toHaveText(STALE_NOTE);
  await expect(result.getByRole('button', { name: 'See what you built' })).toHaveCount(0);
  await expect(credited).toHaveCount(6);
});

test('a failure inside a script opens that script, and the editor colours its Lua', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/build/');
  await open(page, solution('crashes').replace('ready)[1]', 'ready)[0]'));
  const keyword = editorOf(page).locator('.cm-lua-keyword').first();
  await expect(keyword).toHaveText('local');
  await press(page, 'Check');
  const diagram = page.getByRole('group', { name: 'Sequence diagram' });
  await diagram.scrollIntoViewIfNeeded();
  await expect(diagram.locator('[open] [data-faulty]')).toContainText('ZPOPMIN ready');
  await expect(diagram.locator('[open] [data-faulty]')).toBeInViewport();
  await expect(editorOf(page).locator('[data-note="Worker A removed the job here"]')).toContainText('ZPOPMIN');
  await expectNoAxeViolations(page);
});

test('a reader’s code survives our code, a bad file, a second tab and Stop', async ({ page, context }) => {
  await page.goto('/build/#step-4');
  const other = await context.newPage();
  await other.goto('/build/');
  await expect(editorOf(other)).toBeVisible();
  await type(page, '/(a+)+$/.test("a".repeat(99) + "b"); // mine');
  await expect(editorOf(other)).toContainText('// mine');
  await press(page, 'Check');
  await press(page, 'Stop');
  await expect(page.getByRole('region', { name: 'Result' })).toContainText('Stopped.');

  await open(page, ' '.repeat(500_000));
  await expect(page.getByText('mine.js was not opened because it is over the limit')).toBeInViewport();
  await press(page, 'Start from our code');
  await expect(editorOf(page)).toContainText('nextDue');
  await page.reload();
  await page.getByRole('combobox', { name: 'Your versions' }).selectOption({ index: 1 });
  await expect(editorOf(page)).toContainText('// mine');
});

test('step 6 reports its parts separately, and marks the line where finish() crashed', async ({ page }) => {
  test.slow();
  const result = page.getByRole('region', { name: 'Result' });
  await page.goto('/build/#step-6');
  await open(page, readFileSync('src/engine/checker/queue/fixtures/two-command-finish.js'));
  await expect(editorOf(page)).toContainText('TAKE');
  await press(page, 'Check');
  await expect(result).toContainText('Parts 1 and 2 pass.', { timeout: 60_000 });
  await expect(result.getByRole('list', { name: /^Part 1/ }).getByRole('img', { name: 'Passed:' })).toHaveCount(3);
  await expect(result.getByRole('list', { name: /^Part 3/ }).getByRole('img', { name: 'Failed:' })).toBeVisible();
  await expect(editorOf(page).locator('[data-note="Worker A crashed after this"]')).toContainText('hdel');
  await page.getByText('Part 3, hint 2').click();
  await expect(page.getByText('a lease with no priority.')).toBeVisible();
  await expectNoAxeViolations(page);
});

const checkOf = (page: Page) => page.getByRole('button', { name: 'Check', exact: true });

test('on a small laptop, every step has its task, its code and Check on the first screen', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/build/');
  for (const step of ['Run later', 'Two workers', 'Sleep', 'Priority', 'FIFO', 'Crashes']) {
    await press(page, step);
    await expect(page.getByText('Exact rules'), step).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole('region', { name: 'Your queue' }), step).toBeInViewport({ ratio: 1 });
    await expect(checkOf(page), step).toBeInViewport({ ratio: 1 });
  }
  await expect(page.getByText('Press Ctrl+Enter to check')).toBeInViewport();
  await page.getByText('Part 2: Protect').click();
  await page.getByText('Exact rules').click();
  await expectNoAxeViolations(page);

  await checkOf(page).click();
  await expect(page.getByRole('blockquote')).toBeInViewport({ ratio: 0.99, timeout: 30_000 });
  await expect(editorOf(page).getByText('return null')).toBeInViewport();
  await expect(checkOf(page)).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 320, height: 640 });
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true });

  test('Check stays beside the editor, and a failure quotes one of the exact rules', async ({ page }) => {
    const rule = 'A due job must wait in Redis until a worker asks for it';
    const listed = page.getByRole('listitem').filter({ hasText: rule });
    await page.goto('/build/');
    await expect(listed).toBeHidden();
    await page.getByText('Exact rules').tap();
    await expect(listed).toBeVisible();

    await editorOf(page).getByText('Store the job').tap();
    await expect(checkOf(page)).toBeInViewport({ ratio: 1 });
    await checkOf(page).tap();
    await expect(page.getByRole('blockquote')).toContainText(rule, { timeout: 30_000 });
    await expect(page.getByRole('blockquote')).toBeInViewport();
    await expect(checkOf(page)).toBeInViewport({ ratio: 1 });
  });
});
