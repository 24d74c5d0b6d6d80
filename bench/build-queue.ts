/** `npm run bench:build`: times the check of our solution to each step of "Build a queue", in the built page. */
import { STEP_NAMES } from '#engine/checker/index.ts';
import { inBrowser } from './in-browser.ts';

const RUNS = 3;

/** Runs in the page. Resolves to the ms from the click to the verdict. */
function clickAndTime(button: HTMLElement): Promise<number> {
  const status = document.querySelector('.build-status')!;
  const start = performance.now();
  return new Promise((resolve, reject) => {
    new MutationObserver(() => {
      const badge = status.querySelector<HTMLElement>('[data-passed]');
      if (badge?.dataset.passed === 'true') resolve(performance.now() - start);
      else if (badge) reject(new Error(`The check failed: ${status.textContent}`));
    }).observe(status, { childList: true, subtree: true });
    button.click();
  });
}

await inBrowser('/build/', async (page) => {
  for (const [index, name] of STEP_NAMES.entries()) {
    await page.getByRole('navigation', { name: 'Steps' }).getByRole('button').nth(index).click();
    await page.getByLabel('Open a file').setInputFiles(`src/practice/build/steps/${name}/solution.js`);
    const check = page.getByRole('button', { name: 'Check', exact: true, disabled: false });
    const times: number[] = [];
    for (let run = 0; run < RUNS; run += 1) times.push(await check.evaluate(clickAndTime));
    const median = times.toSorted((a, b) => a - b)[RUNS >> 1]!;
    console.log(`Steps 1 to ${index + 1}: ${median.toFixed(0)} ms`);
  }
});
