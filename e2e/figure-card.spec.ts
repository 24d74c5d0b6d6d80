/** The card and the drawing kit, tested through a few figures. */
import { choose, press } from '#course/figures/testing/contract.ts';
import type { Locator } from '@playwright/test';
import { expectNoAxeViolations } from './axe.ts';
import { clockLineOf, membersOf, openFigure, seekTo } from './figures.ts';
import { expect, test, wake } from './fixtures.ts';
import { findLayoutFaults } from './layout-faults.ts';

async function dragBy(slider: Locator, distance: number, steps = 8) {
  const { x, y, width, height } = await slider.boundingBox();
  const { mouse } = slider.page();
  await mouse.move(x + width / 2, y + height / 2);
  await mouse.down();
  await mouse.move(x + width / 2 + distance, y + height / 2, { steps });
  await mouse.up();
}

test('a drag is one step, even when it reorders the set', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  await dragBy(figure.getByRole('slider', { name: 'now' }), 80);
  await expect(figure.locator('[data-due]')).toHaveCount(4);
  await expect(figure).toHaveAttribute('data-step', '1');
  const welcome = figure.getByRole('slider', { name: 'Due time of welcome' });
  await dragBy(welcome, 500);
  await expect(figure).toHaveAttribute('data-step', '2');
  expect((await membersOf(figure, 'delayed_queue')).at(-1).member).toBe('welcome');
  await expect(welcome).toBeFocused();
});

for (const [id, path] of [
  ['clock', '/r4/'],
  ['sweep-routes', '/r4-01/sweep-on-the-workers-path/'],
  ['cron-or-interval', '/r4-02/cron-or-interval/?cron-or-interval=1.day'],
]) {
  test(`${id} lets the reader drag the clock by its line`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const figure = await openFigure(page, id, path);
    const now = figure.getByRole('slider', { name: 'now', exact: true });
    const before = Number(await now.inputValue());
    await dragBy(clockLineOf(figure), -120);
    await expect.poll(async () => Number(await now.inputValue())).toBeLessThan(before);
    await expect(now).toBeFocused();
  });
}

test('a job on the clock’s line keeps its own drag', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'clock', '/r4/');
  const now = figure.getByRole('slider', { name: 'now', exact: true });
  const digest = figure.getByRole('slider', { name: 'Due time of digest' });
  await dragBy(clockLineOf(figure), 45);
  for (const slider of [now, digest]) await expect(slider).toHaveAttribute('aria-valuetext', '21:04:00');
  await dragBy(digest, 80);
  await expect(digest).not.toHaveAttribute('aria-valuetext', '21:04:00');
  await expect(now).toHaveAttribute('aria-valuetext', '21:04:00');
});

test('Escape undoes a drag, and leaves the one before it', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  const now = figure.getByRole('slider', { name: 'now', exact: true });
  await now.press('ArrowRight');
  const { x, y } = await now.boundingBox();
  await page.mouse.move(x + 30, y + 20);
  await page.mouse.down();
  await page.mouse.move(x + 150, y + 20);
  await expect(figure.locator('[data-due]')).toHaveCount(4);
  await page.keyboard.press('Escape');
  await page.mouse.move(x + 250, y + 20);
  await page.mouse.up();
  await expect(now).toHaveAttribute('aria-valuetext', '21:03:20');
});

for (const [id, path] of [
  ['smallest-first', '/'],
  ['clock', '/r4/'],
  ['counter-toggle', '/r4-03/fifo-within-a-tier/'],
  ['zpopmin', '/r4-03/zpopmin/'],
]) {
  test(`${id} fits a phone held sideways`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.setViewportSize({ width: 844, height: 390 });
    const figure = await openFigure(page, id, `${path}#${id}`);
    await figure.locator('[data-main]').click();
    for (const part of ['[data-stage]', '.card-status', '[data-main]', '.card-history', '[data-wire]'])
      await expect(figure.locator(part)).toBeInViewport({ ratio: 1 });
    expect(await figure.evaluate(findLayoutFaults)).toEqual([]);
  });
}

test('the claimed jobs read like text on a phone', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.setViewportSize({ width: 390, height: 664 });
  const figure = await openFigure(page, 'clock', '/r4/?clock=1.play');
  const readJobs = () =>
    figure.locator('[data-job]:visible').evaluateAll((jobs) =>
      jobs
        .map((job) => ({ name: job.dataset.job, box: job.querySelector('svg').getBoundingClientRect() }))
        .toSorted((a, b) => Math.round(a.box.y - b.box.y) || a.box.x - b.box.x)
        .map(({ name }) => name),
    );
  await expect.poll(readJobs).toEqual(['welcome', 'invoice', 'digest', 'report', 'survey', 'backup']);
});

test('a click on a handle’s arrow nudges it, and a click between them does not', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/');
  const now = figure.getByRole('slider', { name: 'now', exact: true });
  const handle = figure.locator('.clock');
  const { width, height } = await handle.boundingBox();
  for (const [x, time] of [
    [width - 12, '21:03:30'],
    [width / 2, '21:03:30'],
    [12, '21:03:15'],
  ] as const) {
    await handle.click({ position: { x, y: height / 2 } });
    await expect(now).toHaveAttribute('aria-valuetext', time);
  }
});

for (const [id, path, steps] of [
  [
    'claim-race',
    '/r4-01/zrangebyscore-promotion/',
    [
      ['Race', 'Turn on “Check reply”'],
      ['Check reply', 'Challenge'],
    ],
  ],
  [
    'clock',
    '/r4-01/',
    [
      ['Play', 'Restart the worker'],
      ['Restart worker', 'Challenge'],
    ],
  ],
  [
    'zpopmin',
    '/r4-03/zpopmin/',
    [
      ...Array.from({ length: 4 }, () => ['Pop one job', 'Keep popping until the set is empty']),
      ['Pop one job', 'Now press “Busy day”'],
      ['Busy day', 'until digest runs'],
    ],
  ],
  [
    'cron-or-interval',
    '/r4-02/cron-or-interval/',
    [
      ['Next run', 'until report runs on Sunday'],
      ['Next day', 'Challenge'],
    ],
  ],
  [
    'retry-ladder',
    '/r4-04/',
    [
      ['Step through the queue', 'Run all three'],
      ['Run all three', 'Challenge'],
    ],
  ],
  [
    'around-me',
    '/r4-05/top-n-and-around-me/',
    [
      ['Clamp', 'Turn “Clamp” off, and view ann'],
      ['Clamp', 'View ann'],
      ['View ann', 'Turn on “Clamp”'],
      ['Clamp', 'Challenge'],
    ],
  ],
  [
    'ladder',
    '/r4-03/',
    [
      ['Add urgent', 'Prioritise backup'],
      ['Prioritise backup', 'Challenge'],
    ],
  ],
] as const) {
  test(`${path} leads to its fix before it sets a challenge`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const figure = await openFigure(page, id, path);
    for (const [name, next] of steps) {
      await figure.getByRole('button', { name, exact: true }).or(figure.getByRole('switch', { name })).first().click();
      await expect(figure.locator('.card-prompt:visible')).toContainText(next);
    }
  });
}

test('the ZPOPMIN figure suggests the busy day to a reader who has added a job', async ({ page }) => {
  const figure = await openFigure(page, 'zpopmin', '/r4-03/zpopmin/?zpopmin=1.add-1.pop');
  await expect(figure.locator('.card-prompt:visible')).toContainText('Now press “Busy day”');
});

test('the ZPOPMIN figure fills the button that its prompt asks for, and keeps it through playback', async ({
  page,
}) => {
  const figure = await openFigure(page, 'zpopmin', '/r4-03/zpopmin/');
  const filled = figure.locator('.card-actions [data-main]');
  const pop = figure.getByRole('button', { name: 'Pop one job' });
  await expect(filled).toHaveText('Pop one job');
  await pop.click({ clickCount: 5 });
  await expect(figure).toHaveAttribute('data-step', '5');
  await expect(filled).toHaveText('Busy day');
  await expect(figure.getByRole('button', { name: 'Start again' })).toHaveCount(0);

  await press('Busy day')(figure);
  await seekTo(figure, 6);
  await expect(figure.locator('.card-status')).toContainText('never runs');
  await expect(filled).toHaveText('Busy day');
  await seekTo(figure);
  await expect(filled).toHaveText('Pop one job');

  await pop.click({ clickCount: 5 });
  await press('Start again')(figure);
  await pop.click({ clickCount: 3 });
  await press('Add urgent')(figure);
  await expect(figure.locator('[data-goal="in-between"]')).toBeVisible();
  await expect(filled).toHaveText('Pop one job');
  await figure.getByRole('button', { name: 'Busy day' }).dblclick();
  await expect(figure).toHaveAttribute('data-step', '6');
  await expect(filled).toHaveText('Pop one job');
});

test('the ZPOPMIN challenge takes the reader’s own urgent job, and not a busy day’s', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'zpopmin', '/r4-03/zpopmin/');
  const challenge = figure.locator('[data-goal="in-between"]');
  for (const name of ['Pop one job', 'Pop one job', 'Pop one job', 'Busy day']) await press(name)(figure);
  await expect(figure.locator('.card-prompt:visible')).toContainText('The rush is over');
  await press('Add urgent')(figure);
  await expect(challenge).not.toHaveAttribute('data-reached');
  await press('Pop one job')(figure);
  await expect(challenge).toHaveAttribute('data-reached');
});

test('the clock shows the tick of a challenge that is completed first, and then asks for Play', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'clock', '/r4/');
  await figure.getByRole('slider', { name: 'now', exact: true }).fill('1706648460');
  await press('Wake worker')(figure);
  await expect(figure.locator('[data-reached]')).toBeVisible();
  await press('Next step')(figure);
  await expect(figure.locator('.card-prompt:visible')).toContainText('Now press Play');
  await press('Play')(figure);
  await expect(figure.locator('.card-prompt:visible')).toContainText('Challenge:');
});

test('someone else’s link completes no challenge until the reader reaches it', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'clock', '/r4/?clock=3.drag-1706648460.claim.drag-1706648550.claim._end');
  const now = figure.getByRole('slider', { name: 'now', exact: true });
  await expect(figure).toHaveAttribute('data-step', '4');
  for (const name of ['Back', 'Forward', 'Play']) await press(name)(figure);
  await expect(figure.locator('.card-prompt:visible')).toContainText('0 of 2');
  await press('Start again')(figure);
  await now.fill('1706648460');
  await press('Wake worker')(figure);
  await expect(figure.locator('[data-reached]')).toHaveAttribute('data-goal', 'on-time');
});

test('keeps the challenge up when the reader brings the fault back for it', async ({ page }) => {
  const figure = await openFigure(page, 'claim-race', '/r4-01/zrangebyscore-promotion/?claim-race=1.rule-obey.finish');
  await expect(figure.locator('[data-goal="lucky"]')).toBeVisible();
  await figure.getByRole('switch', { name: 'Check reply' }).click();
  await expect(figure.locator('.card-status')).toContainText('runs twice');
  await expect(figure.locator('[data-goal="lucky"]')).toBeVisible();
});

test('the clock’s prompts lead from its opening to its second challenge, and each is announced once', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'clock', '/r4/');
  const prompt = figure.locator('.card-prompt:visible');
  const announced = figure.getByRole('status');
  const setClock = (second: number) => () =>
    figure.getByRole('slider', { name: 'now', exact: true }).fill(String(1_706_648_400 + second));
  const dragToNext = 'Drag the clock to the next due time, and wake the worker.';
  const dragBack = 'Drag the clock back, and wake the worker on time for welcome.';

  let previous = 'Drag the clock forward.';
  await expect(prompt).toHaveText(previous);
  for (const [gesture, caption, next] of [
    [setClock(205), 'It is 21:03:25, and 2 jobs are due.', 'Now wake the worker.'],
    [press('Wake worker'), 'The worker claimed welcome and invoice. The next job is in 35 s.', dragToNext],
    [setClock(230), 'It is 21:03:50, and no jobs are due.', dragToNext],
    [setClock(240), 'It is 21:04:00, and 2 jobs are due.', 'Now wake the worker.'],
    [press('Wake worker'), 'The worker claimed digest and report on time.', 'Now press Play'],
    [press('Play'), 'the worker claimed 4 jobs exactly on time.', 'Start again, then drag the clock back'],
    [press('Start again'), 'Back at the start.', dragBack],
    [setClock(60), 'It is 21:01:00, and 1 job is due.', dragBack],
  ] as const) {
    await gesture(figure);
    await expect(prompt).toContainText(next, { useInnerText: true });
    await expect(announced).toContainText(caption);
    await (next === previous ? expect(announced).not : expect(announced)).toContainText(next);
    previous = next;
  }
  await press('Wake worker')(figure);
  await expect(figure.locator('[data-reached]')).toBeVisible();
  await press('Next challenge')(figure);
  await expect(prompt).toContainText('Drag the clock to when invoice is due, and wake the worker.', {
    useInnerText: true,
  });
  await setClock(150)();
  await press('Wake worker')(figure);
  await expect(figure.locator('[data-reached]')).toHaveCount(2);
});

test('the clock asks for Play after a long first drag has emptied the set', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'clock', '/r4/');
  const prompt = figure.locator('.card-prompt:visible');
  await figure.getByRole('slider', { name: 'now', exact: true }).press('End');
  await press('Wake worker')(figure);
  await expect(prompt).toHaveText('Now press Play to start again, and watch the worker sleep.');
  await press('Play')(figure);
  await expect(figure.locator('.card-status')).toContainText('4 jobs exactly on time');
  await expect(prompt).toContainText('Challenge:');
});

test('shows one prompt at a time and remembers completed challenges', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'clock', '/r4/');
  const prompt = figure.locator('.card-prompt:visible');
  const now = figure.getByRole('slider', { name: 'now', exact: true });
  await expect(prompt).toContainText(/drag/i);
  await press('Play')(figure);
  await expect(prompt).toHaveText(/^Challenge:\s+Start again, then drag the clock back, .* for welcome\.\s+0 of 2/, {
    useInnerText: true,
  });
  await press('Start again')(figure);
  await now.fill('1706648460');
  await press('Wake worker')(figure);
  await expect(figure.locator('[aria-live="polite"]')).toContainText('Challenge complete: Drag the clock back');
  await expect(figure.locator('[data-reached]')).toBeVisible();
  await press('Next challenge')(figure);
  await expect(prompt).toHaveText(/when invoice is due.*\s+1 of 2/, { useInnerText: true });
  await expect(figure.locator('[data-main]')).toBeFocused();
  await page.reload();
  await wake(figure);
  await expect(figure.locator('[data-reached]')).toHaveAttribute('data-goal', 'on-time');
});

test('the clock’s caption about the sleeping worker fits with its longest challenge at 320 px', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 664 });
  const figure = await openFigure(page, 'clock', '/r4-01/?clock=1._new.claim.drag-1706649000');
  await expect(figure.locator('.card-status')).toContainText('The worker sleeps until you wake it.');
  await expect(figure.locator('.card-prompt:visible')).toContainText('Start again, then drag the clock until');
  expect(await figure.evaluate(findLayoutFaults)).toEqual([]);
});

for (const [actions, caption] of [
  ['drag-1706648460.claim.drag-1706648650.claim', 'The worker claimed invoice, digest and report.'],
  ['move-invoice-1706648460.claim', 'The worker claimed invoice and welcome 135 s late.'],
  ['move-invoice-1706648640.claim.drag-1706648745.claim', 'The worker claimed digest, invoice and report.'],
  ['claim.play', 'By sleeping until each due time'],
]) {
  test(`the clock’s caption “${caption}” fits with its longest challenge`, async ({ page }) => {
    const figure = await openFigure(page, 'clock', `/r4-01/?clock=1._new.${actions}`);
    await expect(figure.locator('.card-status')).toContainText(caption);
    await expect(figure.locator('.card-prompt:visible')).toContainText('Start again, then drag the clock until');
    // The status line has the least room on small phones, and just above each of its breakpoints.
    for (const width of [320, 360, 582, 600, 640, 1200, 1220]) {
      await page.setViewportSize({ width, height: 664 });
      await expect.poll(() => figure.evaluate(findLayoutFaults), { message: `at ${width} px` }).toEqual([]);
    }
  });
}

test('the count says “challenges” wherever that adds no line', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/?clock=1.play');
  const row = figure.locator('.card-challenges');
  await expect(row.locator('small')).toHaveText('0 of 2 challenges', { useInnerText: true });

  const outcomes = new Set();
  for (let width = 320; width <= 480; width += 10) {
    await page.setViewportSize({ width, height: 664 });
    const { isShown, addsLine } = await row.evaluate(async (element) => {
      await new Promise(requestAnimationFrame);
      const noun = element.querySelector('small > span');
      const { hidden } = noun;
      const [withNoun, without] = [false, true].map((isHidden) => ((noun.hidden = isHidden), element.offsetHeight));
      return { isShown: !hidden, addsLine: withNoun > without };
    });
    expect(isShown, `at ${width} px`).toBe(!addsLine);
    outcomes.add(isShown);
  }
  expect(outcomes.size).toBe(2);
});

test('a page chooses its figure’s challenges, and the embed has the default ones', async ({ page }) => {
  for (const [path, names] of [
    ['/r4-01/', ['restart-four', 'overtake']],
    ['/embed/clock/', ['on-time', 'wake-on-time']],
  ] as const) {
    await page.goto(path);
    expect(await page.locator('[data-goal]').evaluateAll((goals) => goals.map(({ dataset }) => dataset.goal))).toEqual(
      names,
    );
  }
});

test('dragging past a challenge’s answer does not complete it', async ({ page }) => {
  const figure = await openFigure(page, 'retry-ladder', '/r4-04/');
  const outage = figure.getByRole('slider', { name: /outage/i });
  await dragBy(outage, -400, 60);
  await expect(outage).toHaveValue(await outage.getAttribute('min'));
  await expect(figure.locator('.card-prompt:visible')).toContainText('Shorten the outage');
  await expect(figure.locator('[data-reached]')).toHaveCount(0);
});

test('a challenge that needs a fresh start begins with the card’s only link that resets the figure', async ({
  page,
}) => {
  const figure = await openFigure(page, 'zpopmin', '/r4-03/zpopmin/?zpopmin=1.busy.pop.pop.pop.pop.pop');
  await expect(figure.locator('.card-prompt:visible')).toContainText('Start again, then pop three jobs');
  await press('Start again')(figure);
  await expect(figure).toHaveAttribute('data-step', '0');
  await expect(figure.locator('.card-prompt:visible')).toContainText('Pop three jobs');
  await expect(figure.locator('[data-main]')).toBeFocused();
});

test('the ZPOPMIN figure names the head after the reader’s pop, and counts again after an urgent job', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'zpopmin', '/r4-03/zpopmin/');
  for (const [button, headline] of [
    ['Busy day', '5 new jobs went ahead of digest'],
    ['Pop one job', 'job-10 is next'],
    ['Add urgent', '6 new jobs went ahead of digest'],
    ...['job-11', 'invoice', 'receipt', 'digest'].map((job) => ['Pop one job', `${job} is next`]),
  ]) {
    await press(button)(figure);
    await expect(figure.locator('.verdict')).toContainText(headline);
  }
});

test('the ZPOPMIN figure says how long the starved job waited, and then names a new head', async ({ page }) => {
  const figure = await openFigure(page, 'zpopmin', `/r4-03/zpopmin/?zpopmin=1.busy${'.pop'.repeat(5)}`);
  await expect(figure.locator('.verdict')).toHaveText('digest ran after 9 jobs only once the urgent jobs stopped');
  await press('Add urgent')(figure);
  await expect(figure.locator('.verdict')).toContainText('job-11 is next');
});

test('the challenges that follow a failover can be done as written, using every link', async ({ page }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'cut-link', '/production/connections/?cut-link=1.end-failover');
  await expect(figure.locator('.card-prompt:visible')).toContainText('Start again, then cut the worker’s link');
  for (const [goal, presses] of Object.entries({
    'only-late': ['Start again', 'Cut the worker’s link', 'Reconnect'],
    'only-lost': ['Reset', 'Cut the worker’s link', 'Cut the replica’s link', 'Fail over'],
    'only-repeated': [
      'Reset',
      'Cut the worker’s link',
      'Cut the producer’s link',
      'Restore the worker’s link',
      'Cut the replica’s link',
      'Fail over',
    ],
  })) {
    for (const name of presses) {
      await press(name)(figure);
      await expect(figure.getByText('Running BullMQ…')).toHaveCount(0, { timeout: 30_000 });
    }
    await expect(figure.locator(`[data-goal="${goal}"]`)).toHaveAttribute('data-reached');
  }
});

test('starting again brings back the options that a challenge needs', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'sweep-routes', '/r4-01/sweep-on-the-workers-path/');
  for (const name of ['Finish job', 'Start again', 'Options']) await press(name)(figure);
  for (const job of ['report', 'alert']) await choose(`Give ${job}`, 'no priority')(figure);
  await press('Finish job')(figure);
  await expect(figure.locator('[data-goal="all-wait"]')).toHaveAttribute('data-reached');
});

test('the sweep’s challenge ticks while a job isn’t due yet', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'sweep-routes', '/r4-01/sweep-on-the-workers-path/');
  const clock = figure.getByRole('slider', { name: 'now' });
  for (let second = 12; second > 8; second--) await clock.press('ArrowLeft');
  await expect(figure).toContainText('At 21:00:08');
  await press('Options')(figure);
  for (const job of ['report', 'alert']) await choose(`Give ${job}`, 'no priority')(figure);
  await press('Finish job')(figure);
  await expect(figure.locator('[data-goal="all-wait"]')).toHaveAttribute('data-reached');
});

test('the legend of the three-worker race says that a job ran more than once, not twice', async ({ page }) => {
  const address = '/r4-01/zrangebyscore-promotion/?claim-race=1.workers-3.survey';
  const stage = (await openFigure(page, 'claim-race', address)).locator('[data-stage]');
  await expect(stage).toContainText('72 of 90 go wrong');
  await expect(stage).toContainText('× ran more than once');
});

test('a failover that does damage links to its remedy', async ({ page }) => {
  const figure = await openFigure(page, 'cut-link', '/production/connections/?cut-link=1.end-failover');
  await figure.getByRole('link', { name: /idempotency key/ }).click();
  await expect(page.getByRole('heading', { name: 'Survive a failover' })).toBeInViewport();
});

test('the challenge to leave a gap can be followed from the lesson’s single job', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'same-millisecond-band', '/r4-01/score-is-the-fire-time/');
  for (const name of ['Remove report', 'Fill it up', 'Add a job', 'Add a job', 'Next challenge'])
    await press(name)(figure);
  const challenge = figure.locator('[data-goal="hole"]');
  await expect(challenge).toContainText(
    'Start again, then add a job, remove an earlier one to leave a gap, and add another.',
  );
  for (const name of ['Start again', 'Add a job', 'Remove report', 'Add a job']) await press(name)(figure);
  await expect(challenge).toHaveAttribute('data-reached');
});

test('the focus moves to the primary action when a pressed card leaves', async ({ page }) => {
  const figure = await openFigure(page, 'same-millisecond-band', '/r4-01/score-is-the-fire-time/');
  await figure.getByRole('button', { name: 'Remove report' }).press('Enter');
  await expect(figure.locator('[data-main]')).toBeFocused();
});

test('menus and the command log work by keyboard', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const figure = await openFigure(page, 'clock', '/r4/');
  await figure.getByRole('button', { name: 'Wake worker' }).press('Enter');
  await figure.getByRole('button', { name: 'All commands' }).press('Enter');
  await expect(figure.getByRole('group', { name: 'Command log' })).toContainText(
    /WITHSCORES.*ZREM delayed_queue welcome/s,
  );

  const options = figure.getByRole('button', { name: 'Options' });
  await options.press('Enter');
  // The open command log comes first.
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expect(figure.getByRole('button', { name: 'Unix seconds', pressed: true })).toBeFocused();
  await expectNoAxeViolations(page);
  await page.keyboard.press('Escape');
  await expect(options).toBeFocused();
  await expect(options).toHaveAttribute('aria-expanded', 'false');
});

test('an unreadable link shows the start and says why', async ({ page }) => {
  const figure = await openFigure(page, 'clock', '/r4/?clock=9.nonsense');
  await expect(figure.getByRole('alert')).toContainText('could not be read');
  await expect(figure).toHaveAttribute('data-step', '0');
});

test('a popped job travels from the head to the worker, and back if interrupted', async ({ page }) => {
  const figure = await openFigure(page, 'zpopmin', '/r4-03/zpopmin/');
  const body = figure.locator('[data-job="reset"] svg');
  const top = async () => Math.round((await body.boundingBox()).y);
  const start = await top();
  const beforeFirstFrame = await figure.evaluate(async (element) => {
    [...element.querySelectorAll('button')].find(({ textContent }) => textContent === 'Pop one job').click();
    await Promise.resolve();
    const { member } = element.querySelector('[data-claimed]').dataset;
    return element.querySelector(`[data-job="${member}"] svg`).getBoundingClientRect().y;
  });
  expect(Math.round(beforeFirstFrame)).toBe(start);
  await expect.poll(top).toBeLessThan(start - 80);

  for (const name of ['Back', 'Forward', 'Back']) await figure.getByRole('button', { name }).dispatchEvent('click');
  await expect.poll(top).toBe(start);
  await expect(figure.locator('[data-job]')).toHaveCount(5);
  await expect(body).toBeVisible();
  await expect(figure.locator('.sprite:has([data-job="reset"])')).toHaveCSS('opacity', '1');
});

test('a guess is marked by running it, and the focus moves to the primary action', async ({ page }) => {
  const figure = await openFigure(page, 'around-me', '/r4-05/top-n-and-around-me/');
  await figure.getByRole('button', { name: 'Three' }).press('Enter');
  await expect(figure.locator('[aria-live="polite"]')).toContainText('Not quite. The page shows no players');
  await expect(figure.locator('[data-main]')).toBeFocused();
  await press('Back')(figure);
  await press('None')(figure);
  await expect(figure.getByText('Correct.', { exact: true })).toBeVisible();
});

test('an option that has no value yet accepts its first choice', async ({ page }) => {
  const figure = await openFigure(page, 'score-or-member', '/r4-03/packing-two-keys/');
  await figure.getByRole('button', { name: 'Options' }).click();
  await figure.getByRole('button', { name: 'Both in the member', pressed: false }).click();
  await expect(figure.locator('[data-stage]')).toContainText('Finds 0 of 2');
});
