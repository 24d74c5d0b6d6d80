/** The script card, tested on one lesson. Its values are tested under Node. */
import { expect, test } from './fixtures.ts';

const LESSON = '/r4-03/fifo-within-a-tier/';
const TITLE = 'How mid, the third job, gets its score';

test('leads from the lesson’s job to the walkthrough of its script', async ({ page }) => {
  await page.goto(`${LESSON}#inside-bullmq`);
  await expect(page.getByRole('heading', { name: 'The real script' })).toBeInViewport();
  await page.getByRole('figure', { name: TITLE }).getByRole('link', { name: 'Step through the script' }).click();
  await expect(page.getByRole('figure', { name: 'How a job gets its priority score' })).toBeInViewport();
});

test('is in the Markdown export and the search index', async ({ request }) => {
  const markdown = await (await request.get(`${LESSON}index.md`)).text();
  expect(markdown).toContain('- EchoMQ, in Elixir: `EchoMQ.Scripts.add_prioritized_job/4`');
  expect(markdown).toMatch(/```lua\n\s*local prioCounter = rcall\("INCR", priorityCounterKey\)\n/);
  expect(markdown).toContain('`INCR emq:mail:pc` gives `mid` arrival number 3.');
  expect(await (await request.get('/search.json')).text()).toContain('EchoMQ.Scripts.add_prioritized_job/4');
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 320, height: 640 } });

  test('shows what each line did, and cuts nothing off on a small phone', async ({ page }) => {
    await page.goto(LESSON);
    const card = page.getByRole('figure', { name: TITLE });
    await expect(card.locator('[data-did]')).toContainText(['arrival number 3', '4294967299', 'zeta, alpha and mid']);
    expect(await card.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
  });
});
