/** `npm run bench:score`: times the verdicts of "Write the score" in the built page, on a CPU slowed four times. */
import { LEVELS } from '#practice/score/levels/levels.ts';
import { median } from 'd3-array';
import { inBrowser } from './in-browser.ts';

const RUNS = 5;

/** Runs in the page. Types a formula, and resolves to the ms until its verdict, without the pause for more typing. */
function typeAndTime(input: HTMLInputElement, text: string): Promise<number> {
  const status = document.querySelector<HTMLElement>('[data-score-result]')!;
  const { setTimeout } = window;
  let start: number | undefined;
  // The first timer that the edit starts is that pause.
  Reflect.set(window, 'setTimeout', (callback: () => void, ms: number) =>
    setTimeout(() => {
      start ??= performance.now();
      callback();
    }, ms),
  );
  return new Promise((resolve) => {
    new MutationObserver((_, observer) => {
      if (status.dataset.scoreResult === 'pending') return;
      observer.disconnect();
      window.setTimeout = setTimeout;
      resolve(performance.now() - start!);
    }).observe(status, { attributes: true });
    Reflect.set(HTMLInputElement.prototype, 'value', text, input);
    input.dispatchEvent(new Event('input', { bubbles: true }));
  });
}

await inBrowser('/score/', async (page) => {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate: 4 });
  // A right answer takes longest, because nothing ends the search early.
  for (const { id, answer } of [...LEVELS, { id: 'your-own', answer: undefined }]) {
    await page.locator(`#${id}`).click();
    await page.waitForTimeout(1500);
    const field = page.getByRole('textbox', { name: 'score =' });
    const formula = answer ?? (await field.inputValue());
    const times: number[] = [];
    for (let run = 1; run <= RUNS; run += 1) times.push(await field.evaluate(typeAndTime, formula + ' '.repeat(run)));
    console.log(`${id}: median ${median(times)!.toFixed(0)} ms, first ${times[0]!.toFixed(0)} ms`);
  }
});
