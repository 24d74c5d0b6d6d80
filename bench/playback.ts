/** Measures frame times during playback on a CPU slowed four times: `npm run bench:playback [-- FIGURE …]`. */
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { DIST, inBrowser } from './in-browser.ts';

const SLOWED = 4;
/** Two frames at 60 a second, and a little more for the clock's resolution. */
const TARGET_MS = 34;

const named = process.argv.slice(2);
const figures = globSync(`${DIST}/embed/*/index.html`)
  .filter((file) => readFileSync(file, 'utf8').includes('data-player'))
  .map((file) => basename(dirname(file)))
  .filter((name) => named.length === 0 || named.includes(name));

const all: number[] = [];
await inBrowser('/', async (page) => {
  const session = await page.context().newCDPSession(page);
  for (const name of figures) {
    await session.send('Emulation.setCPUThrottlingRate', { rate: 1 });
    await page.goto(new URL(`/embed/${name}/`, page.url()).href, { waitUntil: 'networkidle' });
    await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWED });
    const frames = await page.evaluate(async () => {
      document.querySelector<HTMLElement>('[data-main]')!.click();
      const times = [await new Promise(requestAnimationFrame)];
      while (document.querySelector('[data-playing]')) times.push(await new Promise(requestAnimationFrame));
      return times.slice(1).map((time, index) => time - times[index]!);
    });
    console.log(`${name}: ${frames.length > 0 ? summarise(frames) : 'its primary action is immediate'}`);
    all.push(...frames);
  }
});
console.log(`\nall: ${summarise(all)}`);

function summarise(frames: readonly number[]): string {
  const share = (100 * frames.filter((ms) => ms <= TARGET_MS).length) / frames.length;
  const seconds = frames.reduce((sum, ms) => sum + ms, 0) / 1000;
  return `${seconds.toFixed(1)} s, ${share.toFixed(1)}% of ${frames.length} frames within 33 ms, longest ${Math.max(...frames).toFixed(0)} ms`;
}
