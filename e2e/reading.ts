/** What a reader does with a lesson. */
import type { Locator, Page } from '@playwright/test';
import { pose, type Posed } from '#course/lesson/quiz/posed.ts';
import type { QuestionName } from '#course/lesson/questions/index.ts';
import { LESSONS } from '#site/course-map.ts';
import { expect, wake } from './fixtures.ts';

/** Moves an item of a prediction with the keyboard alone. */
export async function moveTo(prediction: Locator, item: string, place: number): Promise<void> {
  const up = prediction.getByRole('button', { name: `Move ${item} up`, exact: true });
  await up.focus();
  while ((await prediction.locator('li code').allTextContents()).indexOf(item) > place) {
    await up.press('Enter');
    await expect(up).toBeFocused();
  }
}

/** The variant that a question is showing, with its answer. */
export async function posedIn(prediction: Locator): Promise<Posed> {
  const name = (await prediction.getAttribute('data-predict')) as QuestionName;
  return pose(name, Number(await prediction.getAttribute('data-seed')));
}

/** Checks a wrong option of a multiple-choice question, and returns that option. */
export async function answerWrongly(prediction: Locator): Promise<string> {
  await wake(prediction);
  const { asked, answer } = await posedIn(prediction);
  if (asked.kind !== 'pick') throw new Error(`Not multiple choice: ${asked.prompt}`);
  const index = asked.options.findIndex((option) => option !== answer[0]);
  await prediction.getByRole('radio').nth(index).check();
  await prediction.getByRole('button', { name: 'Check' }).click();
  await expect(prediction).toContainText('Not quite.');
  return asked.options[index]!;
}

/** Answers a question correctly. */
export async function answerRightly(prediction: Locator): Promise<void> {
  await wake(prediction);
  const { asked: question, answer } = await posedIn(prediction);
  switch (question.kind) {
    case 'pick':
      // Once an answer has been checked, the option's name includes its mark.
      await prediction.getByRole('radio').nth(question.options.indexOf(answer[0]!)).check();
      break;
    case 'number':
      await prediction.getByRole('textbox').fill(answer[0]!);
      break;
    case 'order':
      for (const [place, item] of answer.entries()) await moveTo(prediction, item, place);
      break;
  }
  await prediction.getByRole('button', { name: 'Check' }).click();
  await expect(prediction).toContainText('Correct.');
}

/** Searches for a command, and opens the lesson on it. */
export async function searchFor(page: Page, command: string): Promise<void> {
  await page.getByRole('button', { name: 'Search' }).click();
  const dialog = page.getByRole('dialog', { name: 'Search the course' });
  await dialog.getByRole('textbox', { name: 'Search the course' }).fill(command);
  await dialog.getByRole('link', { name: command }).first().click();
  await expect(page).toHaveTitle(new RegExp(command));
}

/** The part of a lesson's ending with its status and its Next link. */
export const endingOf = (page: Page): Locator => page.getByRole('navigation', { name: 'What to do next' });

/** The path of the next lesson. Tests look it up, so that adding a lesson doesn't break them. */
export const lessonAfter = (path: string): string => LESSONS[LESSONS.findIndex(({ url }) => url === path) + 1]!.url;

export const nextLink = (page: Page): Locator => page.getByRole('main').locator('a[rel="next"]');

/** Waits for the load event too, because a partly parsed page is missing some of its questions. */
export const arriveAt = (page: Page, path: string): Promise<void> =>
  page.waitForURL(({ pathname }) => pathname === path);

/** Comes to the end of the lesson that is open, and waits until the page has noticed. */
export async function readToTheEnd(page: Page): Promise<void> {
  const path = new URL(page.url()).pathname;
  // What wakes on the way may be taller than it was, and push the end out of sight again.
  await expect(async () => {
    await endingOf(page).scrollIntoViewIfNeeded();
    const progress = await page.evaluate(() => JSON.parse(localStorage.getItem('progress') ?? '{}'));
    expect(progress.pages?.[path]?.read).toBe(true);
  }).toPass();
}
