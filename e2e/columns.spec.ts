/** How the second half of a lesson, and a field note, use a laptop's two columns. */
import type { Locator } from '@playwright/test';
import { expect, test } from './fixtures.ts';
import { answerWrongly, endingOf, nextLink } from './reading.ts';

test.use({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });

async function expectSideBySide(left: Locator, right: Locator): Promise<void> {
  const [first, second] = [(await left.boundingBox())!, (await right.boundingBox())!];
  expect(first.x + first.width).toBeLessThan(second.x);
  expect(Math.abs(first.y - second.y)).toBeLessThan(100);
}

test('puts a question beside its answers and feedback, without wrapping its code', async ({ page }) => {
  await page.goto('/r4-03/fifo-within-a-tier/');
  const question = page.getByRole('form', { name: /second server/ });
  await answerWrongly(question);
  await expectSideBySide(question.getByText('This code kept'), question.getByRole('radio').first());
  expect((await question.getByRole('status').boundingBox())!.x).toBeGreaterThan(550);
  const heights = await question.locator('[data-line]').evaluateAll((lines) => lines.map((line) => line.clientHeight));
  expect(Math.max(...heights)).toBeLessThan(1.5 * Math.min(...heights));
});

test('puts an exercise beside its goal, and closes the lesson on one screen', async ({ page }) => {
  await page.goto('/r4-03/zpopmin/');
  const exercise = page.getByRole('region', { name: 'The reset email waits behind newsletters' });
  await expectSideBySide(exercise.getByRole('heading'), exercise.getByRole('list'));

  const recap = page.getByRole('region', { name: 'Recap' });
  await recap.evaluate((element) => element.scrollIntoView());
  await expectSideBySide(recap, endingOf(page));
  for (const part of [recap, endingOf(page)]) await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect(nextLink(page)).toContainText('What happens to a job after its handler throws an error.');
});

test('puts a note’s example or replay beside its text, and centres a note that has neither', async ({ page }) => {
  await page.goto('/field-notes/stalled-jumps/');
  await expectSideBySide(
    page.getByText('A worker crashes partway'),
    page.getByRole('group', { name: 'Example' }).first(),
  );
  await page.goto('/field-notes/after-2039/');
  await expectSideBySide(page.getByText('is due in September 2039'), page.getByRole('table'));
  await page.goto('/field-notes/not-failed/');
  const { x, width } = (await page.getByRole('main').boundingBox())!;
  expect(width).toBeLessThan(600);
  expect(x + width / 2).toBeCloseTo(1366 / 2, -2);
});
