import type { Locator } from '@playwright/test';
import { SOLUTIONS } from '#course/figures/workshop/solutions.ts';
import { openFigure, openPausedFigure } from './figures.ts';
import { expect, test } from './fixtures.ts';

type Move = (figure: Locator) => Promise<unknown>;

const press =
  (...names: readonly string[]): Move =>
  async (figure) => {
    for (const name of names) await figure.getByRole('button', { name, exact: true }).click();
  };
const add =
  (mail: string, when: string, priority: string): Move =>
  async (figure) => {
    await press('Email')(figure);
    await figure.getByRole('combobox', { name: 'Job' }).selectOption(mail);
    await press(when, priority, 'Add job')(figure);
  };
const recordOpens = (...readers: readonly string[]): Move =>
  press(...readers.map((reader) => `Record an open for ${reader}`));
const take = press('Take next job');
const send = press('Take next job', 'Complete');

const BY_BUTTONS: Readonly<Record<string, readonly Move[]>> = {
  reminder: [add('remind-ann', 'in 24 h', 'none')],
  digest: [press('Schedule', 'Start a server', 'Start a server')],
  newsletter: [add('news-ann', 'now', '10'), add('news-bob', 'now', '10'), add('news-cat', 'now', '10')],
  password: [add('reset-bob', 'now', '1')],
  taken: [take],
  failed: [press('Fail')],
  meanwhile: [send, recordOpens('ann')],
  'in-time': [press('Clock', '+1 s'), send],
  board: [recordOpens('bob')],
  monday: [press('Clock', 'Skip to next job'), take],
  deploy: [
    press('Schedule'),
    (figure) => figure.getByRole('combobox', { name: 'Digest' }).selectOption('Mondays 08:00'),
    press('Start a server'),
  ],
  closed: [press('Promote remind-ann', 'Remove schedule', 'Complete'), send, send, send],
};

const BY_COMMANDS: Readonly<Record<string, readonly string[]>> = {
  reminder: ['ZADD emq:mail:delayed 7356874752000000 remind-ann'],
  digest: [
    'ZADD emq:mail:repeat 1796029200000 digest',
    'ZADD emq:mail:delayed 7356535603200000 repeat:digest:1796029200000',
    'ZREM emq:mail:delayed repeat:digest:1796029200000',
    'ZADD emq:mail:delayed 7356535603200000 repeat:digest:1796029200000',
  ],
  newsletter: ['ZADD emq:mail:prioritized 42949672961 news-ann 42949672962 news-bob 42949672963 news-cat'],
  password: ['ZADD emq:mail:prioritized 4294967300 reset-bob'],
  taken: ['ZPOPMIN emq:mail:prioritized', 'LPUSH emq:mail:active reset-bob'],
  failed: ['LREM emq:mail:active -1 reset-bob', 'ZADD emq:mail:delayed 7356520861696000 reset-bob'],
  meanwhile: [
    'ZPOPMIN emq:mail:prioritized',
    'ZADD emq:mail:completed 1796025600550 news-ann',
    'ZINCRBY board:opened 1 ann',
  ],
  'in-time': ['ZREM emq:mail:delayed reset-bob', 'ZADD emq:mail:completed 1796025601000 reset-bob'],
  board: ['ZADD board:opened GT 3 ann 3 bob 1 cat'],
  monday: [
    'ZREM emq:mail:delayed repeat:digest:1796029200000',
    'LPUSH emq:mail:active repeat:digest:1796029200000',
    'ZADD emq:mail:repeat 1796634000000 digest',
  ],
  deploy: [
    'ZADD emq:mail:repeat 1796630400000 digest',
    'ZADD emq:mail:delayed 7358998118400000 repeat:digest:1796630400000',
  ],
  closed: [
    'DEL emq:mail:repeat emq:mail:delayed emq:mail:active emq:mail:prioritized',
    'ZADD emq:mail:completed 1796634000000 remind-ann 1796634000000 news-bob 1796634000000 news-cat',
  ],
};

async function expectReached(figure: Locator, name: string): Promise<void> {
  await expect(figure.locator(`[data-goal="${name}"]`)).toHaveAttribute('data-reached', 'true');
}

test('the buttons solve all twelve tasks and lead to the ending', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  for (const [name, moves] of Object.entries(BY_BUTTONS)) {
    await expect(figure.locator('[data-next]')).toHaveAttribute('data-goal', name);
    for (const move of moves) await move(figure);
    await expectReached(figure, name);
  }
  await expect(figure.getByText('Workshop complete')).toBeVisible();
  await press('Start the bonus round')(figure);
  await expect(figure.getByText('Bonus 1 of 4')).toBeVisible();
  await expect(figure).toHaveAttribute('data-step', '0');
  await page.goto('/');
  await expect(page.getByText(/^1 of \d+ lessons read.* 12 of 12 workshop tasks completed/)).toBeVisible();
});

test('typed commands solve all twelve tasks', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  await press('Redis')(figure);
  const line = figure.getByLabel('redis-cli');
  for (const [name, commands] of Object.entries(BY_COMMANDS)) {
    await expect(figure.locator('[data-next]')).toHaveAttribute('data-goal', name);
    for (const command of commands) {
      await line.fill(command);
      await line.press('Enter');
    }
    await expectReached(figure, name);
  }
});

test('a reload restores the queue, and a later visit sets the current task up', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  const reminder = figure.locator('ol[data-key="emq:mail:delayed"] li[data-member="remind-ann"]');
  await add('remind-ann', 'in 24 h', 'none')(figure);
  await expect(reminder).toBeVisible();
  await page.reload();
  await expect(reminder).toBeVisible();
  await page.goto('/');
  await openFigure(page, 'workshop', '/r4-06/');
  await expect(reminder).toBeVisible();
});

test('a reader who comes back to task 6 can go on with it, unless they follow a link', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  for (const move of Object.values(BY_BUTTONS).slice(0, 5).flat()) await move(figure);
  await expect(figure.locator('[data-reached]')).toHaveCount(5);
  await page.goto('/');
  await openFigure(page, 'workshop', '/r4-06/');
  await expect(figure.locator('ol[data-key="emq:mail:active"] li[data-member="reset-bob"]')).toBeAttached();
  await expect(figure).toContainText('Task 6 of 12');
  await expect(figure).not.toContainText('to try again');

  await openFigure(page, 'workshop', `/r4-06/?workshop=${SOLUTIONS.reminder}`);
  await expect(figure).toContainText('Bob’s reset is no longer in the queue');
  await expect(figure).toHaveAttribute('data-step', '1');
});

test('someone else’s link completes no task, and says how to try it', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', `/r4-06/?workshop=${SOLUTIONS.reminder}`);
  await expect(figure).toContainText('This queue came from a link in which the task is already done.');
  await expect(figure.locator('[data-reached]')).toHaveCount(0);
  await press('Restart task', 'Back')(figure);
  await expect(figure).toContainText('This queue came from a link in which the task is already done.');
  await expect(figure.locator('[data-reached]')).toHaveCount(0);
  await press('Restart task')(figure);
  await add('remind-ann', 'in 24 h', 'none')(figure);
  await expect(figure.locator('[data-reached]')).toHaveCount(1);
});

test('Back returns to the typed commands that Reset and “Restart task” replaced', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  await add('remind-ann', 'in 24 h', 'none')(figure);
  await press('Next task', 'Redis')(figure);
  await figure.getByLabel('redis-cli').fill('SET mine 1');
  await press('Run')(figure);
  for (const presses of [['Reset'], ['Restart task', 'Restart task'], ['Reset', 'Restart task']]) {
    await press(...presses)(figure);
    await expect(figure).not.toContainText('SET mine 1');
    await press('Back')(figure);
    await expect(figure).toContainText('SET mine 1');
  }
});

test('Back does not restore the queue once the reader has cleared their progress', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  await add('remind-ann', 'in 24 h', 'none')(figure);
  await expect(figure.locator('[data-reached]')).toHaveCount(1);
  await page.goto('/');
  await page.getByRole('button', { name: 'Clear' }).click();
  expect(await page.evaluate(() => sessionStorage.getItem('workshop'))).toBeNull();
  await page.goBack();
  await expect(figure).toContainText('Task 1 of 12');
  await expect(figure.locator('[data-reached]')).toHaveCount(0);
});

test('the first task has no answer preselected, and a failure appears beside the task', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  await press('Add job')(figure);
  await expect(figure.getByText('would go out today')).toBeVisible();
  await expect(figure.getByText('Ann’s trial ends tomorrow')).toBeVisible();
  await press('Restart task', 'in 24 h', 'Add job')(figure);
  await expectReached(figure, 'reminder');
  await expect(figure.getByRole('combobox', { name: 'Job' })).toHaveValue('news-ann');
});

test('each task opens on its own controls, once the reader moves on to it', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  const tool = figure.getByRole('group', { name: 'Tools' }).getByRole('button', { pressed: true });
  await press('in 24 h', 'Add job')(figure);
  await expect(figure.getByText('Task 1 complete')).toBeVisible();
  await expect(tool).toHaveText('Email');
  await press('Next task')(figure);
  await expect(tool).toHaveText('Schedule');
  await page.reload();
  await expect(tool).toHaveText('Schedule');
  await press('Start a server', 'Start a server', 'Next task', '10', 'Add job', 'Add job', 'Add job')(figure);
  await press('Next task', '1', 'Add job', 'Next task')(figure);
  await expect(figure.getByText('The buttons for this task are in the drawing.')).toBeVisible();
  await expect(figure.getByRole('button', { name: 'Add job' })).toBeHidden();
});

test('keeps the keyboard focus in the card when a new task closes the focused tool', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  await press('in 24 h', 'Add job')(figure);
  await expectReached(figure, 'reminder');
  await figure.getByRole('button', { name: 'Add job' }).press('Enter');
  await expect(figure.getByText('Task 2 of 12')).toBeVisible();
  await expect(figure.getByRole('button', { name: 'Email', exact: true })).toBeFocused();
});

test.describe('with a fake clock', () => {
  test.use({ hasOwnBrowser: true });

  test('a task stays on screen until its job has landed, but screen readers are told immediately', async ({ page }) => {
    const figure = await openPausedFigure(page, 'workshop', '/r4-06/');
    await press('in 24 h', 'Add job')(figure);
    await page.clock.runFor(400);
    await expectReached(figure, 'reminder');
    expect(await figure.ariaSnapshot()).toContain('Task 1 complete');
    await expect(figure.getByText('Task 1 of 12')).toBeVisible();
    await page.clock.runFor(800);
    await expect(figure.getByText('Task 1 of 12')).toBeHidden();
  });
});

test('a task does not count before its turn', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  await press('Schedule', 'Start a server', 'Start a server')(figure);
  await expect(figure.locator('[data-reached]')).toHaveCount(0);
  await add('remind-ann', 'in 24 h', 'none')(figure);
  await press('Next task')(figure);
  await expect(figure.getByText('Task 3 of 12')).toBeVisible();
});

for (const { width, height, needsScroll } of [
  { width: 1366, height: 650, needsScroll: false },
  { width: 390, height: 664, needsScroll: true },
]) {
  test(`every task fits on a ${width} × ${height} screen with its solution, the drawing and the tools`, async ({
    page,
  }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.setViewportSize({ width, height });
    const figure = await openFigure(page, 'workshop', '/r4-06/');
    const task = figure.locator('.workshop-task');
    const top = await task.evaluate((element) => Math.floor(element.getBoundingClientRect().top + scrollY));
    for (const [name, moves] of Object.entries(BY_BUTTONS)) {
      if (name !== 'reminder') await press('Next task')(figure);
      await press('Hint', 'Solution')(figure);
      await page.evaluate((y) => scrollTo({ top: y, behavior: 'instant' }), needsScroll ? top : 0);
      for (const part of ['.workshop-task', '.card-prompt', '[data-stage]', '.card-status', '.workshop-panels'])
        await expect(figure.locator(part), `${part} in ${name}`).toBeInViewport({ ratio: 0.999 });
      for (const move of moves) await move(figure);
      await expectReached(figure, name);
    }
  });
}

test('a failed job ends in delayed with its due time, even if presses interrupt its moves', async ({ page }) => {
  const figure = await openFigure(page, 'workshop', '/r4-06/');
  await add('reset-bob', 'now', '1')(figure);
  const job = figure.locator('[data-job="reset-bob"]');
  await expect(job).toContainText('priority 1');
  await press('Take next job', 'Fail', 'Back', 'Forward')(figure);
  await expect(job).toContainText('in 750 ms');
  await expect(job.locator('.cast-art')).toHaveAttribute('data-state', 'late');
  const box = await figure.locator('.workshop-key', { hasText: 'delayed' }).boundingBox();
  await expect.poll(async () => (await job.boundingBox()).y - box.y).toBeLessThan(box.height / 2);
});
