/** Code that does not arrive, or that the browser cannot read: the page says so, and tries again. */
import type { Locator, Page, Route } from '@playwright/test';
import { stepOf } from './figures.ts';
import { expect, fillStorage, test, wake } from './fixtures.ts';
import { answerRightly } from './reading.ts';

test.use({
  hasOwnBrowser: true,
  expectedFaults: /Failed to load resource|Failed to fetch|Error hydrating|Invalid or unexpected token/,
});

const CODE = '**/_astro/*.js*';
/** Two figures of one page. */
const PAGE = '/r4/';
const FIRST = 'clock';
const SECOND = 'two-readings';

const line = (within: Locator): Locator => within.getByText('This part of the page failed to load.');
const tryAgain = (within: Locator): Promise<void> => within.getByRole('button', { name: 'Try again' }).click();
const byId = (page: Page, id: string): Locator => page.locator(`figure[id="${id}"]`);

const FAILURES: Readonly<Record<string, (route: Route) => Promise<void>>> = {
  'is blocked': (route) => route.abort('blockedbyclient'),
  'is answered with an error': (route) => route.fulfill({ status: 500 }),
  'cannot be read': (route) => route.fulfill({ contentType: 'text/javascript', body: 'let code = @;' }),
};

for (const [how, fail] of Object.entries(FAILURES)) {
  test(`code that ${how} shows an error and can be retried`, async ({ page }) => {
    await page.route(CODE, fail);
    await page.goto(PAGE);
    for (const id of [FIRST, SECOND]) {
      const figure = byId(page, id);
      await figure.scrollIntoViewIfNeeded();
      await expect(line(figure)).toHaveCount(1);
      await expect(figure.locator('li[data-member]').first()).toBeVisible();
    }
    const figure = byId(page, FIRST);
    await tryAgain(figure);
    await expect(line(figure)).toBeVisible();

    await page.unroute(CODE);
    await tryAgain(figure);
    await wake(figure);
    await expect(line(figure)).toHaveCount(0);
    await figure.getByRole('button', { name: 'Wake worker' }).click();
    await expect(stepOf(figure)).toHaveText('Step 1 of 1');
  });
}

test('offline, a figure that is there lives on, and another comes with the network, without a new page', async ({
  page,
  context,
}) => {
  await page.setViewportSize({ width: 800, height: 500 });
  await page.goto(PAGE);
  const first = byId(page, FIRST);
  await wake(first);
  await context.setOffline(true);
  const second = byId(page, SECOND);
  await second.scrollIntoViewIfNeeded();
  await expect(line(second)).toBeVisible();
  await tryAgain(second);
  await expect(line(second)).toBeVisible();
  await first.getByRole('button', { name: 'Wake worker' }).click();
  await expect(stepOf(first)).toHaveText('Step 1 of 1');

  await context.setOffline(false);
  await tryAgain(second);
  await wake(second);
  await expect(line(second)).toHaveCount(0);
  await expect(stepOf(first)).toHaveText('Step 1 of 1');
});

test('a tab left open over a rebuild gets the new page', async ({ page }) => {
  let isRebuilt = false;
  await page.route(/TwoReadings|Figure\.[^/]*\.js/, (route) =>
    isRebuilt ? route.continue() : route.fulfill({ status: 404 }),
  );
  await page.setViewportSize({ width: 800, height: 500 });
  await page.goto(PAGE);
  await page.route(`**${PAGE}`, (route) => {
    isRebuilt = true;
    return route.continue();
  });
  const second = byId(page, SECOND);
  await second.scrollIntoViewIfNeeded();
  await expect(line(second)).toBeVisible();
  await tryAgain(second);
  await wake(second);
  expect(isRebuilt).toBe(true);
});

test('Lua loads when the stepper scrolls into view, and a failed download can be retried', async ({ page }) => {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  const SCRIPT = /script-figure\..*\.js/;
  await page.route(SCRIPT, (route) => route.abort());
  await page.goto('/r4-03/zpopmin/');
  const script = byId(page, 'script');
  await wake(page.locator('figure[data-figure]').first());
  expect(asked.filter((url) => SCRIPT.test(url))).toEqual([]);

  await page.getByRole('heading', { name: 'Going deeper' }).click();
  await script.scrollIntoViewIfNeeded();
  await expect(line(script)).toHaveCount(1);
  await expect(script.getByText('Before the script runs')).toBeVisible();
  await page.unroute(SCRIPT);
  await tryAgain(script);
  await wake(script);
  await script.getByRole('button', { name: 'Next stop' }).click();
  await expect(script).toHaveAttribute('data-step', '1');
  await expect(line(script)).toHaveCount(0);
});

test('every other interactive part reports a failed download', async ({ page }) => {
  await page.route(CODE, (route) => route.abort());
  await page.goto('/r4-03/fifo-within-a-tier/');
  for (const part of ['.redis-block', '[data-predict]']) {
    await page.locator(part).first().scrollIntoViewIfNeeded();
    await expect(line(page.locator(part).first())).toBeVisible();
  }
  await page.goto('/field-notes/equal-scores/');
  const note = page.locator('main');
  await note.getByText('Step through the script').click();
  await note.locator('figure').scrollIntoViewIfNeeded();
  await expect(line(note)).toBeVisible();
  for (const path of ['/playground/', '/inspect/']) {
    await page.goto(path);
    await expect(line(page.locator('main'))).toBeVisible();
  }
  await page.unroute(CODE);
  await tryAgain(page.locator('main'));
  await expect(page.getByLabel('your queue')).toBeEnabled();
});

test('the stepper of the playground says so, and comes when tried again', async ({ page }) => {
  await page.route('**/ScriptStepper.*.js', (route) => route.abort());
  await page.goto('/playground/#1.EVAL+return_201+0');
  await page.getByRole('button', { name: 'Step through the script' }).click();
  await expect(line(page.locator('main'))).toBeVisible();
  await page.unroute('**/ScriptStepper.*.js');
  await tryAgain(page.locator('main'));
  await expect(page.getByRole('region', { name: 'Script, line by line' })).toBeVisible();
});

test('the progress download and import report missing code in one message, and work afterwards', async ({ page }) => {
  const place = page.locator('reader-place');
  const file = { name: 'progress.json', mimeType: 'application/json', buffer: Buffer.from('{}') };
  await page.goto('/', { waitUntil: 'networkidle' });
  await page.route(CODE, (route) => route.abort());
  await place.getByRole('button', { name: 'Download' }).click();
  await expect(line(place)).toHaveCount(1);
  await place.getByLabel('Load a file').setInputFiles(file);
  await expect(line(place)).toHaveCount(1);
  await page.unroute(CODE);
  await tryAgain(place);
  // A browser that remembers the failed import reloads the page first.
  await expect(async () => {
    await place.getByLabel('Load a file').setInputFiles(file);
    await expect(place).toContainText('That is not a progress file', { timeout: 1000 });
  }).toPass();
  await expect(line(place)).toHaveCount(0);
});

test('a failed download of unsaved progress is reported without reloading the page', async ({ page }) => {
  const notice = page.locator('reader-notice');
  await fillStorage(page);
  await page.goto('/r4-03/zpopmin/');
  await answerRightly(page.locator('[data-predict="next-active"]'));
  await page.route('**/_astro/transfer.*.js', (route) => route.abort());
  await notice.getByRole('button', { name: 'Download it' }).click();
  await tryAgain(notice);
  await expect(line(notice)).toBeVisible();
});

test('a run that cannot load shows one message, and Try again runs the program', async ({ page, context }) => {
  await page.goto('/lab/');
  // The editor is the last part of the page to load. On a busy machine, the network is idle long before that.
  await page.locator('.cm-content').waitFor();
  await context.setOffline(true);
  await page.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(page.getByRole('alert')).toContainText('The lab failed to load');
  await expect(page.getByText(/failed to load|reported an error/)).toHaveCount(1);
  await context.setOffline(false);
  await tryAgain(page.locator('main'));
  await expect(page.locator('[data-lab-console]')).toContainText('sent email-6', { timeout: 30_000 });
  await expect(page.locator('.run-view')).toBeVisible();
});

test.describe('in a browser that is too old', () => {
  test.use({ expectedFaults: /./ });

  test('each figure says so in one line, drawn as it starts', async ({ page }) => {
    // Without custom elements, what Astro puts into the page ends as it does where import() is unknown.
    await page.addInitScript(() => Object.defineProperty(window, 'customElements', { value: undefined }));
    await page.goto(PAGE);
    for (const id of [FIRST, SECOND]) {
      await expect(line(byId(page, id))).toHaveCount(1);
      await expect(byId(page, id).locator('li[data-member]').first()).toBeVisible();
    }
    await tryAgain(byId(page, FIRST));
    await expect(line(byId(page, FIRST))).toHaveCount(1);
  });
});
