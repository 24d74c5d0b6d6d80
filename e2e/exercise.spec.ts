import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';
import { UNCOUNTED_LOOP } from './lab-programs.ts';

test('an exercise loads on demand, judges a fix, keeps the draft and counts towards progress', async ({ page }) => {
  test.slow();
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  const labRequests = (): string[] =>
    requests.filter((url) => /\/(?:lab-|mount\.|ExercisePanel|code-view|RunView)/.test(url));
  const card = page.getByRole('region', { name: 'The reset email waits behind newsletters' });
  const editor = card.getByRole('textbox', { name: /api\.js/ });
  const result = card.getByRole('status', { name: 'Result' });
  const explanation = card.getByText(/^Why our fix works: A job with no priority runs before any job that has one/);
  const press = (name: string): Promise<void> => card.getByRole('button', { name, exact: true }).click();
  async function type(source: string): Promise<void> {
    await editor.press('ControlOrMeta+a');
    await page.keyboard.insertText(source);
  }

  await page.goto('/r4-03/zpopmin/');
  await card.scrollIntoViewIfNeeded();
  expect(labRequests()).toEqual([]);
  await expect(explanation).toBeHidden();
  await press('Open the exercise');
  await press('Check');
  await expect(result).toContainText(/Not fixed yet.*ann waited \d\d\.\d s/);
  await expect(card.getByRole('log')).toContainText('sending reset to ann');
  await expect(card.getByText('✓ Solved')).toBeHidden();
  expect(labRequests()).not.toEqual([]);
  await card.getByText('Solution', { exact: true }).click();
  await expectNoAxeViolations(page);

  // An ordinary endless loop could reach its limit before Stop is pressed.
  await type(UNCOUNTED_LOOP);
  await expect(result).toContainText('Your code has changed since this check.');
  await expect(result).not.toContainText('Not fixed yet');
  await press('Check');
  await press('Stop');
  await expect(result).toHaveText('Stopped.');

  await type((await card.locator('pre', { has: page.getByRole('insertion') }).textContent())!);
  await press('Reset code');
  await expect(editor).not.toContainText('priority: 10');
  await press('Undo');
  await expect(editor).toContainText('priority: 10');
  await press('Reset code');
  await page.reload();
  await press('Open the exercise');
  await expect(editor).not.toContainText('priority: 10');
  await card.getByRole('combobox', { name: 'Your versions' }).selectOption({ index: 0 });
  await expect(editor).toContainText('priority: 10');
  await press('Check');
  await expect(result).toContainText('Solved.', { timeout: 30_000 });
  await expect(card.getByText('✓ Solved')).toBeVisible();
  await expect(explanation).toBeVisible();

  await press('Reset code');
  await expect(result).toHaveText('Your code has changed since this check. Check it again.');
  await expect(card.getByText('✓ Solved')).toBeVisible();
  await press('Undo');
  await expect(result).toContainText('Solved.');

  // A reader who comes back sees the explanation without checking again.
  await page.reload();
  await expect(explanation).toBeVisible();
  await press('Open the exercise');
  await expect(editor).toBeVisible();
  await expect(explanation).toBeVisible();

  await page.goto('/');
  await expect(page.getByText('questions answered correctly. 1 of 6 exercises solved.')).toBeVisible();
  await expect(page.getByRole('main').getByText('exercise solved')).toHaveCount(1);
});

test('a fix that only changes the timing is shown the order of commands that breaks it', async ({ page }) => {
  test.slow();
  const card = page.getByRole('region', { name: 'Two pollers charge twice' });
  const editor = card.getByRole('textbox', { name: /poller\.js/ });
  const result = card.getByRole('status', { name: 'Result' });
  async function check(source: string): Promise<void> {
    await editor.press('ControlOrMeta+a');
    await page.keyboard.insertText(source);
    await card.getByRole('button', { name: 'Check', exact: true }).click();
  }

  await page.goto('/r4-01/zrangebyscore-promotion/');
  await card.getByRole('button', { name: 'Open the exercise' }).click();
  await card.getByText('Solution', { exact: true }).click();
  const solution = (await card.locator('pre', { has: page.getByRole('insertion') }).textContent())!;

  await check(solution.replace('if (removed === 1) ', '').replace('sleep(1000)', 'sleep(Math.random() * 1000)'));
  await expect(result).toContainText('The pollers can charge invoice-1 twice.', { timeout: 30_000 });
  const steps = result.getByRole('list', { name: 'What happened, in order' }).getByRole('listitem');
  await expect(steps.filter({ hasText: 'charges invoice-1' })).toHaveCount(2);
  await expectNoAxeViolations(page);

  await check(solution);
  await expect(result).toContainText(/Solved\..*Every charge was right/, { timeout: 60_000 });
  await expect(card.getByText(/^Why our fix works:.*idempotency key/)).toBeVisible();
});

test('marks the line that sent a refused command', async ({ page }) => {
  test.slow();
  const card = page.getByRole('region', { name: 'The champion drops down the leaderboard' });
  await page.goto('/r4-05/the-score-update-path/');
  await card.getByRole('button', { name: 'Open the exercise' }).click();
  await card
    .getByRole('textbox', { name: /board\.js/ })
    .getByText('zadd')
    .click();
  for (const key of ['End', 'ArrowLeft', 'ArrowLeft']) await page.keyboard.press(key);
  await page.keyboard.insertText(", 'GT'");
  await card.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(card.getByRole('status', { name: 'Result' })).toContainText('on line 7 of your code');
  await expect(card.locator('.cm-error')).toContainText("await redis.zadd('board', points, player, 'GT');");
});
