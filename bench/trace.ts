/** Times a fully traced run of moveToActive-11 on the built site: `npm run bench:trace`. */
import { inBrowser } from './in-browser.ts';

const RUNS = 20;

await inBrowser('/r4-03/zpopmin/#script', async (page) => {
  const figure = page.locator('figure[data-figure="script"]');
  await figure.scrollIntoViewIfNeeded();
  await figure.getByRole('button', { name: 'Options' }).click();
  const priority = figure.getByRole('spinbutton').first();
  const jobs = await figure.locator('li[data-member]').count();
  const unseen = (await page.evaluate(durations)).length;
  for (let run = 0; run < RUNS; run += 1) {
    await priority.fill(String(2 + (run % 2)));
    await page.waitForFunction((count) => performance.getEntriesByType('measure').length > count, unseen + run);
  }
  const times = await page.evaluate(durations);
  const [before, after] = [times.slice(0, unseen), times.slice(unseen)];
  const sorted = after.toSorted((a, b) => a - b);
  console.log(`moveToActive-11 on six jobs (${jobs} members drawn), traced, in ms:`);
  console.log(`on load: ${before.map((ms) => ms.toFixed(1)).join(', ')}`);
  console.log(
    `after an edit: first ${after[0]!.toFixed(1)}, median of ${after.length} ${sorted[sorted.length >> 1]!.toFixed(1)}, longest ${sorted.at(-1)!.toFixed(1)}`,
  );
});

/** The duration of each traced run so far, in ms. */
function durations(): number[] {
  return performance.getEntriesByType('measure').map(({ duration }) => duration);
}
