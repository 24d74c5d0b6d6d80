import { expectNoAxeViolations } from './axe.ts';
import { expect, test } from './fixtures.ts';

test('the capacity calculator answers, refuses bad input and keeps its size on a small phone', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 664 });
  await page.goto('/production/capacity/');
  const calculator = page.getByRole('group', { name: 'Capacity calculator' });
  const field = (name: string) => calculator.getByRole('textbox', { name });
  const [rate, status] = [field('Jobs per minute'), calculator.getByRole('status')];
  const answer = calculator.locator('[data-at-a-time]');
  const height = () => calculator.evaluate((element) => (element as HTMLElement).offsetHeight);

  await calculator.scrollIntoViewIfNeeded();
  await expect(rate).toBeEnabled();
  await expect(answer).toHaveText('Run 9 jobs at a time');
  await expect(calculator.getByRole('img')).toHaveAccessibleName(/8 jobs at a time: 2\ss; 9 jobs at a time: 0\.91\ss/);
  await expect(status).toBeEmpty();
  const opening = await height();

  await rate.fill('3000');
  await field('Jobs in the backlog').fill('9000');
  await expect(answer).toHaveAttribute('data-at-a-time', '105');
  await expect(status).toHaveText(/^Run 105 jobs at a time to catch up in 60\smin\. .* backlog of 9,000 takes 60\smin/);

  await rate.fill('2900000');
  await expect(status).toContainText('Twice the traffic is over');
  expect(await height()).toBe(opening);
  await expectNoAxeViolations(page, undefined, '[data-sizing]');

  await rate.fill('0');
  await expect(status).toHaveText(/^Enter your deadline\./);
  await expect(answer).toHaveCount(0);
  expect(await height()).toBe(opening);

  await field('Deadline in seconds').fill('1 h');
  await expect(answer).toHaveText('Run 5 jobs at a time to finish in 60 min');
  await expect(calculator.getByRole('img')).toHaveAccessibleName(
    /^Chart\. Time to finish\..* The deadline is 60\smin\.$/,
  );

  await rate.fill('1,500');
  await rate.blur();
  await expect(rate).toHaveAccessibleDescription('Do you mean 1500 or 1.5?');
  await expect(answer).toHaveCount(0);
  await expect(calculator.getByRole('img')).toHaveCount(0);
  await expect(status).toHaveText(/^No estimate yet\. Jobs per minute: Do you mean/);
  expect(await height()).toBe(opening);
  await expectNoAxeViolations(page, undefined, '[data-sizing]');

  await page.reload();
  await calculator.scrollIntoViewIfNeeded();
  await expect(rate).toHaveValue('1,500');
  await expect(field('Jobs in the backlog')).toHaveValue('9000');
});

test('a new visit never gets an earlier visit’s fields, but Back to that visit does', async ({ page }) => {
  const rate = page.getByRole('textbox', { name: 'Jobs per minute' });
  await page.goto('/production/capacity/');
  const opening = await rate.inputValue();
  await rate.fill('777');
  await page.goto('/');
  await page.goto('/production/capacity/');
  await page.reload();
  await expect(rate).toBeEnabled();
  await expect(rate).toHaveValue(opening);
  await page.goBack();
  await page.goBack();
  await expect(rate).toHaveValue('777');
});

test('Back restores the calculator’s fields after a link to a heading', async ({ page }) => {
  await page.goto('/production/capacity/');
  const calculator = page.getByRole('group', { name: 'Capacity calculator' });
  const rate = calculator.getByRole('textbox', { name: 'Jobs per minute' });
  await calculator.scrollIntoViewIfNeeded();
  await rate.fill('777');
  await page.getByRole('link', { name: 'workers multiplied by concurrency' }).click();
  // The new history entry is marked on `hashchange`, and a test can leave before a busy page has run that.
  await page.waitForFunction(() => location.hash && history.state?.visit);
  await page.goto('/');
  await page.goBack();
  await calculator.scrollIntoViewIfNeeded();
  await expect(rate).toHaveValue('777');
});
