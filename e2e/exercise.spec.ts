import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

test('an exercise loads on demand, judges a fix, keeps the draft and counts towards progress', async ({ page }) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  const labRequests = (): string[] =>
    requests.filter((url) => /\/(?:lab-|mount\.|ExercisePanel|code-view|RunView)/.test(url));
  const card = page.getByRole('region', { name: 'The reset email waits behind newsletters' });
  const editor = card.getByRole('textbox', { name: /api\.js/ });
  const result = card.getByRole('status', { name: 'Result' });
  const press = (name: string): Promise<void> => card.getByRole('button', { name, exact: true }).click();
  async function type(source: string): Promise<void> {
    await editor.press('ControlOrMeta+a');
    await page.keyboard.insertText(source);
  }

  await page.goto('/r4-03/zpopmin/');
  await card.scrollIntoViewIfNeeded();
  expect(labRequests()).toEqual([]);
  await press('Open the exercise');
  await press('Check');
  await expect(result).toContainText(/Not fixed yet.*ann waited 1\d\.\d s/);
  await expect(card.getByRole('log')).toContainText('sending reset to ann');
  await expect(card.getByText('✓ Solved')).toBeHidden();
  expect(labRequests()).not.toEqual([]);
  await card.getByText('Solution', { exact: true }).click();
  await expectNoAxeViolations(page);

  await type('while (true);');
  await press('Check');
  await press('Stop');
  await expect(result).toHaveText('Stopped.');

  await type((await card.locator('pre', { has: page.getByRole('insertion') }).textContent())!);
  await press('Reset code');
  await expect(editor).not.toContainText('priority: 10');
  await press('Undo reset');
  await page.reload();
  await press('Open the exercise');
  await press('Check');
  await expect(result).toContainText('Solved.', { timeout: 30_000 });
  await expect(card.getByText('✓ Solved')).toBeVisible();
  await expect(result).toContainText('A job with no priority runs before any job that has one.');

  await page.goto('/');
  await expect(page.getByText('questions answered correctly. 1 of 6 exercises solved.')).toBeVisible();
  await expect(page.getByRole('main').getByText('exercise solved')).toHaveCount(1);
});
